/**
 * Multi-Paxos as in "Paxos Made Simple" (Lamport, 2001). Restarts, catching up and changes of
 * membership are built on it; it uses none of their classes.
 *
 * <pre>
 * section  step                 method                  state      messages
 * 2.2      1a prepare           Phase1.prepare          Candidate  PREPARE
 * 2.2      1b promise           Phase1.onPrepare        Acceptor   PROMISE, NACK
 * 2.2      count promises       Phase1.onPromise        Candidate
 * 2.2, 3   pick the values      Proposer.takeOver       Candidate
 * 2.2      2a accept request    Phase2.propose          Leader     ACCEPT
 * 2.2      2b accept (vote)     Phase2.onAccept         Acceptor   LEARN, NACK
 * 2.3      learning             Phase2.onLearn          Learner
 * 2.4      one proposer         Election                Leadership TRUST, ACK
 * 2.5      stable storage       Acceptor.promiseAndStore, Phase2.vote
 * 3        a sequence of slots  Proposer.proposeNext    Window
 * </pre>
 *
 * <p>Read the classes in the order of this table. The paper's proposal number is a {@code Ballot},
 * and an accepted proposal is a vote. The other classes serve elections ({@code FailureDetector},
 * {@code PreVote}, {@code LeaseGrant}), serve the leader ({@code Heartbeats}, {@code Followers},
 * {@code Rounds}, {@code Retransmission}, {@code PendingRequests}), or store slots in arrays
 * ({@code Ring}, {@code Votes}, {@code Decisions}). {@code Member} bundles the state that all parts
 * share.
 *
 * <p>Where this differs from the paper:
 *
 * <ul>
 *   <li>Time is counted in ticks, whose length the host decides.
 *   <li>LEARN carries no value. A learner takes it from an ACCEPT or from its own vote, of the
 *       chosen ballot or a higher one, and otherwise requests it.
 *   <li>With {@code LeanVotes}, a vote goes only to the learners that need it.
 *   <li>A promise comes page by page, so that a long history neither floods a link nor starts again
 *       when one frame is lost.
 *   <li>The log is a ring. An index is reused only below the watermark, which a member of every
 *       phase-1 quorum has delivered. A full window refuses new values.
 *   <li>Pre-vote, hand-over, preferred leaders and link status decide only who becomes a candidate
 *       when. Phase 1 alone wins a ballot.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.paxos.consensus;

import org.jspecify.annotations.NullMarked;
