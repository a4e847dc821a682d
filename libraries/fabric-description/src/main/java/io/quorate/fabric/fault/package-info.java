/**
 * Faults as data: what may go wrong in a fabric and when. A schedule is written by hand in YAML or
 * drawn from a seed ({@code io.quorate.sim.swarm}). Nothing here injects anything; the simulator
 * (and the live bridge) carry a schedule out.
 *
 * <p>{@code FaultKinds} has each kind's word, and {@code FaultTable} says what the kind does.
 *
 * <p>A role is a word in place of a name, so a fault with roles is a record of its usual kind.
 * {@code RoleResolver} replaces the words when the fault is due, and {@code PlayedFaults} gives the
 * schedule that a run saves.
 *
 * <p><b>Resolving roles.</b> The run finds the member when the fault begins, and the fault stays
 * with that member until the fault ends. A deposed leader that has not yet heard of its successor
 * does not count as {@code leader}. The seed chooses among the followers, and prefers those that no
 * other fault is acting on. If a fault has {@code follower} twice, it gets two followers. {@code
 * previous} refers to the latest fault that has named a member or a role. If that fault has named
 * several, its first role counts, or else its first member. {@code link-down: S1-S2} names a link,
 * and no member. If a member is on one side of a partition by its role, and on the other side by
 * its name, the role decides.
 *
 * <p>A fault waits while no member fits. For example, there is no leader during an election, and
 * {@code link-down: leader-S3} needs a leader that has a link to S3. The run's {@code faults.yaml}
 * has the members' names, and includes the waits in its times. {@code replay} and {@code shrink}
 * use that file. With a user's protocol, the calls of {@code follow} tell who leads. A live run
 * asks the members who leads, just before it injects the fault.
 *
 * <p><b>Habits.</b> A {@code ServerHabit} changes the simulated servers for a whole run:
 *
 * <ul>
 *   <li>{@code own}: The servers are managed by the user, as with {@code --own-servers}. A
 *       simulated operator restarts a server shortly after the host's status calls for a restart.
 *   <li>{@code unsaved}: The servers have no commands that save and load them, so a host cannot
 *       come back if it needs packets that are no longer in the log.
 *   <li>{@code short-log}: The servers have short values and a small packet log, so they are soon
 *       saved. The log has 16 KiB with {@code kv}, and 256 KiB with {@code redis}.
 *   <li>{@code slow-looks}: The servers are slow to check: a switch's full check of a host takes 2,
 *       20 or 120 ms.
 *   <li>{@code no-quick-check}: The servers allow no quick check for a restart, so each reply waits
 *       for a full check.
 *   <li>{@code slow}: The servers take 0.1 to 0.3 ms for each datagram. The time differs between
 *       hosts.
 *   <li>{@code quiet}: The servers execute one request in 64 without a reply, and answer its retry.
 *   <li>{@code greeting}: The servers send a datagram without the request's id before each reply;
 *       for {@code kv}.
 *   <li>{@code trailer}: The servers send a datagram with the request's id after each reply; for
 *       {@code kv}.
 *   <li>{@code rare-trailer}: The servers send such a datagram after one reply in 128.
 *   <li>{@code small-socket}: The servers have a receive buffer of 32 KiB, and not of 208 KiB.
 *   <li>{@code full-disk}: The servers' switches keep their packet logs on one disk, which another
 *       program fills up to three times, for up to half a second.
 *   <li>{@code late}: The servers send one reply in 256 after 600 ms, and go on meanwhile.
 *   <li>{@code kept-socket}: The servers keep their socket across a restart, with the datagrams
 *       that wait there.
 *   <li>{@code connected}: The servers have a connected socket for each client, and read the latest
 *       datagram first.
 *   <li>{@code batches}: The servers commit all waiting requests together. The run fails if
 *       requests originally came one by one, but a replay sends them together.
 *   <li>{@code clock}: The servers refuse a request that was made more than 20 ms before the server
 *       started, as if its signature had expired.
 *   <li>{@code random}: The servers add a random bit to one reply in 64; for {@code kv}.
 *   <li>{@code kept-files}: The servers keep their state when they restart.
 *   <li>{@code wrong-replay}: The servers change or omit a single reply in most replays.
 *   <li>{@code refused-writes}: The servers of one host refuse about one put in 64, as on a full
 *       disk, and say so in their replies. They may refuse again in a replay. The seed chooses the
 *       host. From the first refusal on, the replies are judged only by the clients' history. A
 *       saved state lacks what its server has refused. For {@code kv}, {@code memcached} and {@code
 *       redis}, with at least three hosts, and not with {@code agree: 1}.
 *   <li>{@code dropped-writes}: As {@code refused-writes}, but the servers acknowledge those puts.
 *       The servers are {@code unsaved}, and have no {@code restarts}.
 *   <li>{@code deterministic}: The servers run in deterministic mode, as with {@code
 *       --deterministic}. Then {@code late}, {@code connected} and {@code batches} have no effect.
 *   <li>{@code stray}: The servers include one server that sends one wrong datagram. That datagram
 *       must not reach any client. Add the habit {@code deterministic} too; for {@code kv} and
 *       {@code redis}.
 *   <li>{@code odd-streams}: The servers have further connections, in addition to those of the
 *       workload {@code redis}. On these connections, the clients and servers may pipeline
 *       requests, stop reading, half-close or vanish. A write may also be caused by a timer, or go
 *       to another connection.
 *   <li>{@code on-disk}: The servers are {@code deterministic}, in a fabric on disks. A switch's
 *       {@code crash} is then a power cut of the switch's machine, so the servers on that machine
 *       end too. {@code disk-full} also stops the switch's packet log. {@code disk-lost} replaces
 *       the whole machine, with its packet log and images.
 *   <li>{@code images}, {@code damaged-images}: The servers are {@code deterministic}, and are
 *       saved as images. With {@code damaged-images}, about half of the images are damaged
 *       afterwards.
 *   <li>{@code slow-images}: The servers are saved as images, each of which pauses its server for
 *       up to 0.8 s.
 *   <li>{@code unlimited-log}: The servers are {@code on-disk}, and their packet log has no limit,
 *       as in a live fabric without {@code --host-log}. The log never drops requests, and its
 *       configured size only decides when it is trimmed.
 *   <li>{@code bad-disk}: The servers are {@code on-disk}, and one member's disk is bad: any image
 *       may be damaged, and after a power cut any synced file of its packet log may have a wrong
 *       byte or be cut short. The seed chooses the member.
 *   <li>{@code restarts}: The servers are {@code on-disk}, and restart from their files up to three
 *       times, often just before a fault. Some restarts fail or are cancelled. For the built-in
 *       servers.
 *   <li>{@code failed-syncs}: The servers are {@code on-disk}, and up to three times the syncs of
 *       all packet logs fail. As in Linux, the bytes can still be read, but never reach the disk.
 *   <li>{@code fatal-requests}: The servers are {@code deterministic}, and crash or hang when they
 *       get a fatal request. A run has up to two fatal requests. A request may be fatal every time,
 *       only at first, on all hosts but one, or only in a replay. For {@code kv} and {@code redis}.
 * </ul>
 *
 * <p><b>Changes of the group.</b> Changes are handled in order. Each change is requested again
 * until it is in force or has become impossible. Healing does not cancel a change.
 *
 * <p><b>Reloads.</b> A reload gives a plain network a changed fabric file. The remaining switches
 * and hosts keep their port numbers and addresses, and traffic goes on unless it crosses a removed
 * link. The new file's {@code expect} rules apply as soon as all switches have their new entries.
 * The new file may add and remove switches, links and hosts, unless the fabric has {@code sampling}
 * or {@code paxos}.
 *
 * <p><b>Drawn schedules.</b> Each kind of fault is first turned on or off for the whole run. A run
 * with few kinds can reach states that a run with all kinds misses (swarm testing; Groce et al.,
 * 2012). When a crash, pause or isolation hits a single switch, that switch is usually the first
 * leader. Half of the faults that are drawn one by one begin soon after another fault.
 *
 * <p><b>Names and roles.</b> If a switch or host is called {@code leader}, the word means that
 * node. Write {@code leader in group 1} for the role. With the habit {@code bad-disk}, the faults
 * {@code disk-lost} and {@code disk-set-back} need names.
 *
 * <p>Internal: may change in any version, except for {@code Change}, {@code Fault}, {@code
 * FaultSchedule}, {@code FrameHarm}, {@code Moment}, {@code NthFrame}, {@code ServerHabit}, {@code
 * TimedFault} and {@code TimedMoment}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.fault;

import org.jspecify.annotations.NullMarked;
