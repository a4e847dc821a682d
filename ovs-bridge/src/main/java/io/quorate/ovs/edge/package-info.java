/**
 * Ends clients' TCP connections at their live switch, with the kernel's TCP, and lends the sockets
 * to a {@link io.quorate.fabric.stream.StreamEdge}. Start with {@link
 * io.quorate.ovs.edge.KernelEdge}. {@link io.quorate.ovs.edge.OutsideEdge} does the same for the
 * clients of {@code --listen}, and also takes their datagrams. Nothing here looks at a connection's
 * bytes.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.edge;

import org.jspecify.annotations.NullMarked;
