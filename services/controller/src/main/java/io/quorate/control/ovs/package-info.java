/**
 * The real driver of switches. {@link io.quorate.control.ovs.SwitchDriver} accepts and dials OVSDB
 * and OpenFlow connections, {@code SwitchPairs} finds the two of each switch, and {@code
 * JoinedSwitch} presents them to the core as one.
 *
 * <p>All state belongs to the core's thread, apart from that of {@code TableChannel}: each switch
 * has a thread of its own for the calls that wait.
 *
 * <p><b>Connections.</b> Each switch has an OVSDB connection and an OpenFlow connection to every
 * controller. A connection is closed after 10 s of silence. If somebody else deletes a flow, the
 * controller restores the flow at once. The controller undoes other changes to the flows at its
 * next periodic check. The wait for that check is up to a minute, plus up to 3 s for each switch
 * that the controller owns.
 *
 * <p><b>Next hops.</b> The userspace datapath drops a packet while it resolves a tunnel's next hop.
 * A controller resolves next hops in advance, for 16 tunnels a second. For all tunnels between 100
 * switches, that takes ten minutes. Open vSwitch 3.1 also sometimes drops a packet to another
 * switch when a port is added or deleted, even if no flow changes.
 *
 * <p><b>Joining.</b> A controller accepts up to 1,024 switches. {@code quorate control join} adds a
 * VXLAN port, and sets the fail mode {@code secure}, so that the bridge keeps forwarding without
 * controllers. You can repeat {@code join} while traffic flows.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.control.ovs;

import org.jspecify.annotations.NullMarked;
