/**
 * One controller, without thread, clock or socket: it mirrors the store, commits transactions, owns
 * switches and keeps their tables right. Start with {@link io.quorate.control.core.ControlCore}.
 *
 * <p>Internal: programs use {@code control.server}.
 */
@NullMarked
package io.quorate.control.core;

import org.jspecify.annotations.NullMarked;
