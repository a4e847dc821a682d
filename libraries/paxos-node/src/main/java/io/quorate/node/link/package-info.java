/**
 * Shares the connection to a peer between short messages and bulk data, so that a slow link delays
 * only the bulk data. It works on any transport that keeps frames in order, real or simulated.
 *
 * <p>Nothing here knows what a frame means, reads a wall clock or starts a thread.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.link;

import org.jspecify.annotations.NullMarked;
