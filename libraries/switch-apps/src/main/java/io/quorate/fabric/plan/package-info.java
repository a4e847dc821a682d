/**
 * From a fabric's description to its switches' entries: Paxos addresses, shortest paths, and the
 * apps admission, ordering and forwarding. Text in {@code ovs-ofctl} syntax comes out; the
 * simulator or the bridge installs it.
 *
 * <p><b>The three tables.</b>
 *
 * <ul>
 *   <li>Table 0, {@code admission}, restricts what hosts may send. A client may reach the service
 *       address, and a service host may answer from the service port. So no host can send Paxos
 *       messages or send from the service address, and nothing reaches a server out of order.
 *   <li>Table 1, {@code ordering}, runs the programs, and addresses clients' packets to the leader.
 *       Only the first member on a packet's path changes that address, so the packet cannot loop
 *       even if switches disagree about the leader.
 *   <li>Table 2, {@code forwarding}, forwards by Ethernet destination over the shortest path. Where
 *       a second loop-free path exists, the table uses a fast-failover group. The Ethernet address
 *       of replica NN in group GG is {@code 02:7a:GG:GG:NN:NN}.
 * </ul>
 *
 * <p><b>Ordinary hosts.</b> The table {@code admission} takes the service's traffic, and passes all
 * other packets to the network's apps.
 *
 * <p>Internal: may change in any version, except for {@code FlowBook}, {@code FlowPlan}, {@code
 * Participants}, {@code Routes} and {@code SwitchPlan}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.plan;

import org.jspecify.annotations.NullMarked;
