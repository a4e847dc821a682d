/**
 * The link model shared by simulated and live fabrics: queueing, latency, loss, duplication,
 * reordering and corruption. It uses no clocks, sockets or events.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.link;

import org.jspecify.annotations.NullMarked;
