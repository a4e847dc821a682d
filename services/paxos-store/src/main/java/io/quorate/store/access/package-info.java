/**
 * Who may do what: users, passwords, roles and tokens. {@code Access} is the immutable state and
 * identifies callers, {@code Rights} checks their requests, and {@code AccessEditor} changes it.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.store.access;

import org.jspecify.annotations.NullMarked;
