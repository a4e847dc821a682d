/**
 * A live run: drives the clients, injects faults, collects what the processes recorded, and checks
 * it. Also for a network without Paxos, and beside Mininet.
 *
 * <p>Start in {@code LiveRun}. {@code RunFaults} hands each fault to its player, such as {@code
 * SwitchFaultState} or {@code LinkFaultInjector}. Every run ends in {@code RunEnding}.
 *
 * <p><b>Faults.</b> A {@code reboot} kills the switch's process, and a {@code crash} also deletes
 * the bridge. A {@code pause} is SIGSTOP. {@code data-plane-down} kills {@code ovs-vswitchd}, and
 * {@code controller-cut} disconnects the process from its switch. Faults of a log's files kill the
 * process before they change the files. A full disk refuses appends, and a slow disk sleeps after
 * each sync. A random run of more than 12 seconds on a fabric of its own may also empty a disk, set
 * a disk back, or replace a member. The run then repairs the group as an operator would.
 *
 * <p><b>Checks.</b> An edge's connections are reset after 30 seconds of silence. The check accepts
 * a reset after a fault of 20 seconds, because the edge may have been silent before the fault.
 *
 * <p><b>Mininet.</b> An attachment measures each link's delay, and reads the bandwidth and loss of
 * each {@code TCLink}. The simulator treats a link that STP blocks as a backup link. By default a
 * switch has at most three service hosts. A switch that has a service host but no replica becomes a
 * learner. If port 100 is taken, the replica gets the next free port, and {@code fabric.yaml} swaps
 * the two numbers. Cookies and group ids begin with {@code 0x5155}. A faulty link is redirected to
 * a relay, through veth pairs {@code q-fN} and {@code tc} filters of priorities 81 and 82.
 *
 * <p>In a recorded history, a reply belongs to the only open request of its socket. A reply of
 * memcached must also have the request's id. A key-value reply is matched by client name and id.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.run;

import org.jspecify.annotations.NullMarked;
