/**
 * The link model shared by simulated and live fabrics: queueing, latency, loss, duplication,
 * reordering and corruption. It uses no clocks, sockets or events.
 *
 * <p>Internal: may change in any version, except for {@code DropReason}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.fabric.link;

import org.jspecify.annotations.NullMarked;
