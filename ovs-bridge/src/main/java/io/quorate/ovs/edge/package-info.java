/**
 * Ends clients' TCP connections at their live switch, with the kernel's TCP, and lends the sockets
 * to a {@link io.quorate.hosts.stream.StreamEdge}. Start with {@link
 * io.quorate.ovs.edge.KernelEdge}. {@link io.quorate.ovs.edge.OutsideEdge} does the same for the
 * clients of {@code --listen}, and also takes their datagrams. Nothing here looks at a connection's
 * bytes.
 *
 * <p><b>Clients of {@code --listen}.</b> The server sees the address 198.19.0.N, where N is the
 * place of the listening switch in the fabric file's {@code switches}, counted from 1. A machine
 * without a leader begins to reset and refuse connections after a second, or after the longest
 * election timeout if that is longer. Datagrams are then dropped and counted.
 *
 * <p>A machine serves 64,512 UDP sockets of clients. Beyond that number, a new socket needs the
 * place of a socket that has been idle for 30 seconds.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.edge;

import org.jspecify.annotations.NullMarked;
