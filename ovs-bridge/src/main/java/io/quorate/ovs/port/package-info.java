/**
 * Raw ports: whole Ethernet frames in and out of a network interface, by AF_PACKET sockets through
 * the foreign function interface or by Pcap4J; many ports on one thread; network namespaces; and
 * dropping privileges once the sockets are open. Nothing here interprets frames.
 *
 * <p>Offered to programs, except for {@code UdpTap}, {@code UdpLookup}, {@code Bpf}, {@code
 * PortLoop}, {@code Affinity}, {@code Interfaces}, {@code TunDevice}, {@code SocketEvents}, {@code
 * UdpSocket} and {@code TcpSocket}, which are internal.
 */
@NullMarked
package io.quorate.ovs.port;

import org.jspecify.annotations.NullMarked;
