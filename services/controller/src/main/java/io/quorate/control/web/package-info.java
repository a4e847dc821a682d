/**
 * The HTTP server of the API and the page. {@code WebGuard} decides who may use it.
 *
 * <p>Internal: programs use {@code control.server}.
 */
@NullMarked
package io.quorate.control.web;

import org.jspecify.annotations.NullMarked;
