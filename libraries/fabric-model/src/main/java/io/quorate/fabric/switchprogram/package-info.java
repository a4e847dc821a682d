/**
 * The switch programs behind {@code run_code:N}. They wrap client packets ({@code Ingress}), order
 * them ({@code PaxosProcess}), and hand them and the hosts' replies to {@code hosts} ({@code
 * LoggedHostSide}).
 *
 * <p>{@code SwitchPrograms} picks the program for a frame. A durable member's effects wait in its
 * {@code Journal} for the disk, and {@code DeliveryProgress} passes ordered packets on.
 *
 * <p>A program sees a frame and its switch's state. It may rewrite the frame, emit others and stop
 * the flow's remaining actions. It does no I/O, so the simulator and the bridge run the same code.
 *
 * <p><b>The action.</b> The program that {@code run_code} runs may rewrite the frame, send other
 * frames through port 100, or consume the frame.
 *
 * <p><b>Numbers.</b> The action {@code run_code:N} runs these programs:
 *
 * <ul>
 *   <li>1, 2, 3: the leader turns CLIENT into ACCEPT; an acceptor turns ACCEPT into LEARN; a
 *       learner counts votes and delivers.
 *   <li>4: all other messages between members: elections, heartbeats, repair and recovery.
 *   <li>5: wraps a client's UDP packet as CLIENT.
 *   <li>6: sends a host's answer as REPLY to the client's switch, which is called the <i>edge</i>.
 *   <li>7: at the edge, passes the majority's answer on to the client.
 *   <li>8: answers ARP for the fabric's addresses.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.switchprogram;

import org.jspecify.annotations.NullMarked;
