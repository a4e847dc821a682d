/**
 * The HTTP server of the API and the page. {@code WebGuard} decides who may use it.
 *
 * <p><b>Rate limits.</b> Some requests belong to no project: requests for the files of the web
 * page, requests that need no token, and requests with a bad token or origin. For each of these
 * three kinds, the limit is 250 requests a second from one client address.
 *
 * <p><b>Keystone.</b> Keystone checks the token of every request, and at most 64 tokens at a time.
 * So during a flood of wrong tokens, a valid token may get 429. If an application credential has
 * access rules, one of its rules for the service {@code network} must match the request's method
 * and path. If no rule matches, the request gets 401. A rule's path may be a pattern such as {@code
 * /v2.0/ports/*}.
 *
 * <p><b>Further limits.</b> All administrators together may make 2,000 requests a second. All
 * clients share 1,024 connections. An application credential may have up to 100 access rules.
 *
 * <p><b>Who is refused.</b> Requests from web pages of another origin are refused. A token from
 * Keystone needs a project, and one of the roles {@code admin}, {@code member} and {@code reader}.
 * The role {@code service} is not enough.
 *
 * <p>Internal: programs use {@code control.server}.
 */
@NullMarked
package io.quorate.control.web;

import org.jspecify.annotations.NullMarked;
