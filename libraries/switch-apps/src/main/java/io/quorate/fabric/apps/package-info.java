/**
 * The apps of an ordinary network: classifier, VLAN, DHCP, DNAT, L2, ARP and L3. They use only the
 * public contract in {@code io.quorate.fabric.switchapp}; {@code docs/files/pipeline.md} describes
 * their settings. {@link io.quorate.fabric.apps.SwitchApps} finds these and a user's apps by name.
 *
 * <p><b>L2.</b> The switch learns without the controller. Frames follow a spanning tree for each
 * VLAN. When the tree changes, the old link is blocked before the new link is used. So no loop
 * forms, even if some switches are slow to update.
 *
 * <p><b>L3.</b> The sender's own switch routes IPv4 between all subnets, so the whole fabric
 * appears as a single router.
 *
 * <p><b>DNAT.</b> The client's switch rewrites the destination and the replies, so the server sees
 * the client's own address.
 *
 * <p><b>DHCP.</b> The server never leases an address that the file gives to a host, router or name
 * server. A lease is saved before it is acknowledged.
 *
 * <p><b>Shortest paths.</b> With {@code shortest-paths}, L2 also uses links outside the spanning
 * tree. Between switches, a packet's Ethernet destination then names the last switch and port.
 *
 * <p><b>Source NAT.</b> Two inside hosts cannot ping the same address with the same ICMP identifier
 * within 30 seconds.
 *
 * <p><b>Gotos.</b> A packet goes to the first app under {@code goto} that wants the packet. All
 * remaining packets go to the first app that wants everything, or else to the last listed app that
 * has a {@code goto} itself.
 *
 * <p><b>The controller.</b> Together, the switches act as one router and one DHCP server, with the
 * Ethernet address 02:7b:00:00:00:01. A switch sends the controller at most 1,000 packets a second
 * for each kind of packet. While a switch is cut off from the controller, the switch goes on
 * switching and routing, but DHCP and rerouting wait.
 *
 * <p>Internal: may change in any version, except for {@code SwitchApps}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.fabric.apps;

import org.jspecify.annotations.NullMarked;
