package io.quorate.node.commands;

import io.quorate.node.RequestId;
import io.quorate.node.peers.PeerAddress;

/** An operation that goes through the log, and that every member executes. */
@SuppressWarnings("ArrayRecordComponent") // Commands are never compared.
public sealed interface Command extends GroupOperation {

  /** A command for the user's state machine. */
  record Apply(byte[] bytes) implements Command {}

  /** Applies the bytes unless the original has been applied; has the original's result. */
  record Retry(RequestId original, byte[] bytes) implements Command {}

  /** A change of the {@code Roster}. The result is empty, or the reason for a refusal. */
  sealed interface Change extends Command {
    int node();
  }

  /** Puts a node on the roster, or gives it a new address. A learner needs format 3. */
  record Add(int node, PeerAddress address, boolean asLearner) implements Change {
    Add at(PeerAddress other) {
      return new Add(node, other, asLearner);
    }
  }

  /** Makes a learner a voter; needs format 3. */
  record Promote(int node) implements Change {}

  /** Takes a node off the roster. */
  record Remove(int node) implements Change {}

  /** Raises the group's format. */
  record Upgrade(int format) implements Command {}

  /** A command of format 3 that depends on the {@link LeaderTerm}. An empty result refuses it. */
  sealed interface Conditional extends Command {}

  /** The result is the present term, if the {@link Sequencer} with this session leads it. */
  record Claim(long session) implements Conditional {}

  /** As {@link Apply}, but only within this term. The result follows one byte. */
  record ApplyInTerm(long term, byte[] bytes) implements Conditional {}

  /** What a leader writes into the log by itself, in format 3. It has no number and no result. */
  sealed interface Note extends Command {}

  /** The leader's clock: the time since it has applied the first slot of this term. */
  record Clock(long term, long elapsedMs) implements Note {}

  /** Has every member compare its state after this slot with that of the others. */
  record Compare() implements Note {}
}
