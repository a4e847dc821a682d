package io.quorate.fabric.operate;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Refusal;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Drives membership changes. It proposes a change to the leader until the change is in force or
 * proves impossible. Changes are handled one at a time, in order, each against the configuration
 * that is newest at that time.
 *
 * <p>The operator works out of band, like the control plane, and the group does not depend on its
 * state. It is safe to contact a deposed leader or to repeat an outdated request: a change names
 * the version that it follows, so it takes effect at most once.
 */
public final class Operator {

  /** The switch that currently believes it is the leader. */
  public interface Leader {

    /** The newest configuration that it knows. */
    Configuration newest();

    /** True if the newest configuration is in force on this switch. */
    boolean isInForce();

    /** Explains why the configuration cannot be the next one; null if it can. */
    @Nullable String objection(Configuration next);

    /** Proposes a change. Pass the response to {@link Operator#answered}. */
    void propose(Value change);
  }

  /** Receives the results of changes. */
  @FunctionalInterface
  public interface Outcome {

    /**
     * Reports that a change is in force or has failed.
     *
     * @param change description of the change
     * @param why the reason for the failure; null on success
     */
    void settled(String change, @Nullable String why);
  }

  /**
   * How far above the horizon an expired operator resumes. While clients evict each other's
   * sessions, the horizon rises between two attempts, and while a change waits for a new member.
   */
  private static final long LEAD = 1 << 20;

  private final PaxosGroup group;
  private final Outcome outcome;
  private final ArrayDeque<Change> changes = new ArrayDeque<>();

  /** Sequence number of the current request; never reused after a reply. */
  private long sequence = 1;

  /** The newest version seen in force. A leader with an older one is lagging. */
  private long seen;

  /** The last configuration proposed; {@code unfit} is set if the leader refused it as invalid. */
  private @Nullable Configuration proposed;

  private boolean unfit;

  public Operator(PaxosGroup group, Outcome outcome) {
    this.group = group;
    this.outcome = outcome;
  }

  /** Queues a change. */
  public void want(Change change) {
    changes.add(change);
  }

  /** Describes the changes that have neither completed nor failed. */
  public List<String> pending() {
    return changes.stream().map(Change::describe).toList();
  }

  /**
   * Completes finished changes and proposes the next one. Call periodically while changes are
   * {@link #pending}, because requests and replies may be lost.
   *
   * @param leader null if there is no leader
   */
  public void goOn(@Nullable Leader leader) {
    while (leader != null && !changes.isEmpty() && settles(changes.getFirst(), leader)) {
      changes.removeFirst();
      proposed = null;
      unfit = false;
    }
  }

  private boolean settles(Change change, Leader leader) {
    Configuration now = leader.newest();
    if (now.version() < seen) {
      return false;
    }
    boolean isInForce = leader.isInForce();
    Configuration next;
    try {
      next = change.next(now, group);
    } catch (IllegalArgumentException noAcceptors) {
      outcome.settled(change.describe(), noAcceptors.getMessage());
      return true;
    }
    if (next.equals(now)) {
      seen = isInForce ? now.version() : seen;
      if (isInForce) {
        outcome.settled(change.describe(), null);
      }
      return isInForce;
    }
    if (unfit && isInForce && next.equals(proposed)) {
      String objection = leader.objection(next);
      if (objection != null) {
        outcome.settled(change.describe(), objection);
        return true;
      }
    }
    propose(leader, next);
    return false;
  }

  private void propose(Leader leader, Configuration next) {
    if (!next.equals(proposed)) {
      proposed = next;
      unfit = false;
      sequence++;
    }
    leader.propose(Value.change(SessionId.OPERATOR, sequence, ConfigurationFormat.of(next)));
  }

  /**
   * Handles a response. Success is detected from the leader's configuration; a reply only means
   * that the next request needs a new sequence number.
   *
   * @param answered sequence number of the request
   * @param refusal null if the request was not refused
   */
  public void answered(long answered, @Nullable Refusal refusal) {
    if (answered != sequence) {
      return;
    }
    if (refusal == null) {
      sequence++;
      return;
    }
    switch (refusal.reason()) {
      case UNFIT -> unfit = true;
      case EXPIRED ->
          sequence =
              SessionId.goOn(Math.max(sequence, refusal.horizon()) + LEAD, refusal.horizon());
      case STALE -> sequence++;
      case NOT_LEADER, BUSY, TOO_LARGE, CHANGING, READ_ABANDONED -> {}
    }
  }
}
