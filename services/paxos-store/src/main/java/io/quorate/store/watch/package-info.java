/**
 * Watches, as cursors into the history that all share. {@code Watchers} finds those that new
 * changes concern, and each {@code WatchStream} reads on for as long as its client keeps up.
 *
 * <p><b>Without a leader.</b> If a client has opened a watch with the gRPC metadata {@code
 * hasleader}, the member ends that watch after three election timeouts without a leader.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.store.watch;

import org.jspecify.annotations.NullMarked;
