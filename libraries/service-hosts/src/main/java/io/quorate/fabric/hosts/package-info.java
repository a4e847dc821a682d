/**
 * Keeps unmodified service hosts in step, and turns their replies into one.
 *
 * <p>Start in {@code ServiceHosts}. A member appends each ordered packet to its {@code PacketLog},
 * and gets what it has missed from other members ({@code LogRepair}). One {@code HostFeed} for each
 * local host sends it the log and matches its replies to their requests; they wait in {@code
 * HeldReplies}. A {@code HostSupervisor} brings it back after a fault, if it passes a {@code Proof}
 * against the {@code ReplyDigests}. The replies travel as votes to the client's edge switch, where
 * {@code ReplyVotes} passes on what a majority has sent.
 *
 * <p>{@code Mode} and {@code Feed} separate that way of feeding from deterministic mode, in which a
 * server has a {@code StepFeed} instead. It sends each entry as a {@code Step}, and {@code
 * StepVotes} makes votes of their reports; the {@code Ticker} moves the clock. Clients' TCP
 * connections travel as such requests and replies; see {@code fabric.stream}.
 *
 * <p>{@code HostSaves} saves a server now and then, and {@code Retention} lets the log forget what
 * the saved states hold. {@code FatalSteps} skips a request that ends all servers.
 *
 * <p>These classes do no I/O: a driver gives them the time, files and a look at the hosts.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts;

import org.jspecify.annotations.NullMarked;
