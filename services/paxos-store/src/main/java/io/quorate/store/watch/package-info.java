/**
 * Watches, as cursors into the history that all share. {@code Watchers} finds those that new
 * changes concern, and each {@code WatchStream} reads on for as long as its client keeps up.
 *
 * <p><b>Without a leader.</b> A member ends a watch with the metadata {@code hasleader} after three
 * election timeouts without a leader.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.store.watch;

import org.jspecify.annotations.NullMarked;
