/**
 * Tests a user's service, state machine or ordering protocol in many short simulated runs with
 * random faults, and checks the clients' histories. Start with {@link io.quorate.testkit.Trial} or
 * {@link io.quorate.testkit.NodeTrial}, and {@code docs/test/testkit.md}. It works with any test
 * framework, or none.
 *
 * <p>A trial is inconclusive in these cases:
 *
 * <ul>
 *   <li>No request was answered, or the model checked no reply.
 *   <li>No fault was injected, although faults were not turned off.
 *   <li>No run sent the whole list of requests, or no run injected every fault of the file.
 *   <li>A listed request stayed unanswered, even in a further run without faults. With a real
 *       server, that causes only a note.
 *   <li>The service has probably refused the default requests. Either all replies were equal or,
 *       without a model, no request got two different replies. With at most ten replies, that
 *       causes only a note.
 * </ul>
 *
 * <p>Trials of protocols find bugs such as the following, which tests in {@code examples}
 * reproduce. A trial stops at its first failure, so the list may be incomplete.
 *
 * <ul>
 *   <li>MicroRaft 0.7: a former leader refuses the entry that follows its snapshot, and stays
 *       behind.
 *   <li>MicroRaft 0.7: a leader counts an acknowledgment of an earlier term, and commits without a
 *       majority.
 *   <li>MicroRaft 0.7: a follower that hears its leader during a pre-vote never starts another
 *       pre-vote.
 *   <li>jgroups-raft 1.1.4.Final: a replaced leader answers {@code getAsync} from its old state.
 *   <li>jgroups-raft 1.1.4.Final: a former leader commits a stale entry when it gets a commit index
 *       without entries.
 *   <li>jgroups-raft 1.1.4.Final: the coordinator counts a vote of an earlier term, so one term has
 *       two leaders.
 * </ul>
 *
 * <p>None of these bugs has been reported upstream. MicroRaft 0.9 passes 200 runs with all
 * features.
 *
 * <p><b>Readable failures of a protocol.</b> The optional methods {@code describe(frame)}, {@code
 * slot(frame)}, {@code describeRecord(record)}, {@code role()} and {@code state()} put your own
 * words into timelines and stories. These methods must not change any state. {@code role()} returns
 * {@code leader}, {@code candidate} or {@code follower}. Begin {@code state()} with the term, and
 * leave out numbers that a restart may lower.
 *
 * <p><b>Requests.</b> Requests and replies travel as UTF-8. A service never sees a client's retry.
 * To test a repeated request, send the same text twice.
 *
 * <p><b>Determinism.</b> A trial runs its first seed twice, and compares the runs. A dependence on
 * the order of {@code Set.of} shows only when you {@code replay} a run.
 *
 * <p><b>jqwik.</b> A property can catch {@code InconclusiveTrial} and call {@code
 * Assume.that(false)}.
 *
 * <p>Offered to programs; {@code docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.testkit;

import org.jspecify.annotations.NullMarked;
