/**
 * The whole controller in the simulator. Start at {@code ControlDeployment}, which puts the shipped
 * core, API and apps into {@code ControllerMachine}s, between a store of real nodes and {@code
 * BridgeMachine}s with real flow tables. {@code TenantRequests} and {@code Guests} are the load.
 * The checks read the store's {@code CommitLog} and the wires, never a controller's state; {@code
 * ControlInvariant} lists them.
 *
 * <table>
 *   <caption>The checks of a run</caption>
 *   <tr><th>check<th>when it is made<th>what it requires
 *   <tr><td>No frame crosses between tenants<td>each frame at a guest<td>neither its sender nor
 *       its source MAC address is another tenant's
 *   <tr><td>No address is held twice<td>each commit<td>IP and MAC addresses in a network,
 *       floating addresses, VNIs and tags have one holder; DHCP gives a guest its port's address
 *   <tr><td>The store agrees with the API's answers<td>each answer and commit<td>an acknowledged
 *       change is in the store, stays there, and is seen through any controller; a refused one
 *       never happens; none happens twice
 *   <tr><td>Only its latest owner changes a switch<td>each update<td>no controller changes tables
 *       that a later owner has changed
 *   <tr><td>A controller deletes no flow that is still wanted<td>the first update after a start
 *       or takeover<td>no deleted flow is implied by all revisions since the takeover
 *   <tr><td>A router never has two gateways<td>every 100 ms<td>at most one switch answers ARP for
 *       its gateway address; one that a former owner has refilled after a restart is excused
 *   <tr><td>Losing a controller moves no gateway<td>until a switch or a tunnel fails<td>the same
 *       switch goes on answering
 *   <tr><td>A gateway that is cut off moves within 5 s<td>if that is the run's first fault, and
 *       the only one for so long<td>another switch answers, unless a controller reaches the first
 *       and the tenant has guests there
 *   <tr><td>The outside learns where a gateway is<td>after such a move; after healing<td>the
 *       physical network sends the router's frames to that switch
 *   <tr><td>Controllers keep running<td>always<td>nothing throws, no controller stops, and no
 *       request fails with status 500
 *   <tr><td>Statuses are true<td>when a port becomes active; after healing<td>the switch has
 *       flows for the port; the store has exactly the switches' interfaces, and names the
 *       gateways that answer; every controller shows each port's status rightly
 *   <tr><td>The flows are what the store implies<td>after healing<td>each switch holds what a new
 *       controller computes from the records alone, and what it has learned
 *   <tr><td>Guests reach what they should, and nothing else<td>after healing<td>UDP between all
 *       guests of a tenant, to the outside and to floating addresses arrives exactly where a
 *       model of Neutron's rules allows it
 * </table>
 *
 * <p>A controller's fast clock can make a router move early. For such a move, the checks do not
 * require that the router never has two gateways, or that the outside learns where the gateway is.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.simulations.control;

import org.jspecify.annotations.NullMarked;
