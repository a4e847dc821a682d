/**
 * The switch apps of logical networks: switching, DHCP, routers, NAT and security groups. {@link
 * io.quorate.control.apps.LogicalNetworks} lists them in the order of their tables, and {@link
 * io.quorate.control.apps.LogicalPipeline} tells other apps where they fit in.
 *
 * <p>The stages of the pipeline:
 *
 * <ul>
 *   <li>{@code Ingress}: finds the network by port, VLAN or VNI; frames from other switches go on
 *       to {@code Arp}.
 *   <li>{@code PortSecurity}, {@code Dhcp}, {@code EgressFirewall}: check and serve what a local
 *       port sends.
 *   <li>{@code Arp}: answers and learns.
 *   <li>{@code Switching}: chooses a port, an uplink or a router by the Ethernet destination.
 *   <li>{@code RouterInput}, {@code Routing}, {@code SourceNat}, {@code NextHop}: take a packet
 *       through a router, and back to {@code Switching}.
 *   <li>{@code SlowPath}: exchanges a router's packets with the controller.
 *   <li>{@code Uplink}: sends by the tunnel or the physical port; a router's frames only while a
 *       witness is heard.
 *   <li>{@code IngressFirewall}, {@code Output}: deliver to a local port.
 *   <li>{@code Neighbours}, {@code SecurityGroups}: are searched by the stages above.
 * </ul>
 *
 * <p><b>Work without a controller.</b> Switches need only their flows to forward, route and filter
 * packets, and to answer ARP. So traffic goes on while no controller runs. Four kinds of packet
 * need a controller: DHCP, the first packet to an unknown next hop, ICMP errors and fragments. A
 * switch limits the rate of each kind for each project. A switch has a fixed number of meters for
 * these limits, so two projects may have to share one limit.
 *
 * <p><b>Tracked connections.</b> A controller cannot limit the tracked connections of a tenant,
 * because Open vSwitch 3.1 cannot keep that limit in its database.
 *
 * <p><b>Routers.</b> A packet is routed by the switch to which the sender is connected. Each router
 * also has one <i>gateway switch</i>, because addresses must be translated in one place. A packet
 * goes through the gateway switch if the packet leaves for the external network, or is routed into
 * a flat or VLAN network.
 *
 * <ul>
 *   <li>Source NAT lets all ports share the gateway's address. Connections through source NAT may
 *       break when the router moves to another gateway switch.
 *   <li>A floating address keeps no state, so its connections survive a move of the gateway. When a
 *       port gets a floating address, the port's connections through source NAT end.
 *   <li>Static routes may lead to a port, to another router or outside.
 * </ul>
 *
 * <p><b>A stopped daemon.</b> BFD ends when {@code ovs-vswitchd} stops, so the switch's routers
 * move. But the kernel's datapath keeps the flows that were in use, and nothing expires them. Until
 * those flows are deleted, the old gateway goes on sending, and draws the router's traffic away
 * from the new gateway. No controller can delete those flows. The userspace datapath ends with its
 * daemon.
 *
 * <p><b>Security groups.</b> A port with port security can open and accept only connections that a
 * rule allows. A rule with a remote group matches the addresses and allowed address pairs of that
 * group's ports.
 *
 * <p><b>Apps of modules.</b> A module can put its own app before the stages {@code PORT_SECURITY},
 * {@code ARP} or {@code OUTPUT} of {@code LogicalPipeline}. The apps of all modules share eight
 * registers and nine tables. These apps must not override {@code SwitchApp.wants}, the method with
 * which an app chooses the packets that it gets.
 *
 * <p><b>Port security.</b> A port with port security cannot be a DHCP server. If you remove a rule,
 * the connections that the rule allowed end. To share an address, as VRRP does, reserve the address
 * with a port that is not plugged in.
 *
 * <p><b>The budget of flows.</b> When a switch is full, the controller closes projects on that
 * switch until the remaining projects fit. The projects that need the most flows are closed first.
 *
 * <p>Offered to programs, except for {@code LogicalNetworks}. See
 * docs/built-on/logical-networks.md.
 */
@NullMarked
package io.quorate.control.apps;

import org.jspecify.annotations.NullMarked;
