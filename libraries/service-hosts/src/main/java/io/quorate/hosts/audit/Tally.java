package io.quorate.hosts.audit;

import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.step.Outgoing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What clients may have got for one request. This class alone decides whether a server agrees with
 * that. A reply needs a quorum, among the hosts that have recorded it and those that are open.
 */
public final class Tally {
  /**
   * What one host has recorded.
   *
   * @param isOpen true if the host may yet record a reply, or its member has not answered
   */
  public record Witness(ReplyDigest reply, boolean isOpen) {
    private boolean mayAdd() {
      return isOpen && (!reply.hasReply() || reply.isDraft());
    }

    private boolean mayHaveSent(ReplyDigest other) {
      return beginsWith(reply, other) || (mayAdd() && beginsWith(other, reply));
    }
  }

  public enum Outcome {
    /** No other reply than the server's can have had a quorum. */
    AGREES,
    /** Another reply may have had a quorum. Further answers can settle that. */
    UNDECIDED,
    /** A quorum has given a reply of which the server's own is missing or incomplete. */
    UNSHOWN,
    /** A quorum has given another reply. */
    DIFFERS
  }

  private final List<Witness> witnesses;
  private final boolean isStepped;
  private final List<ReplyDigest> possible = new ArrayList<>(1);
  private final boolean mayBeUnrecorded;
  private ReplyDigest chosen = ReplyDigest.NONE;

  /** {@code witnesses} are the hosts of the request's view. */
  public Tally(List<Witness> witnesses, int quorum, boolean isStepped) {
    this.witnesses = witnesses;
    this.isStepped = isStepped;
    ReplyDigest previous = ReplyDigest.NONE;
    for (Witness each : witnesses) {
      if (each.reply.equals(previous)) {
        continue; // Most hosts agree, and an equal reply adds nothing.
      }
      previous = each.reply;
      consider(each.reply, quorum);
      if (each.reply.datagrams() > 1) { // An edge passes a reply on datagram by datagram.
        consider(ReplyDigest.draft(each.reply.first(), each.reply.first(), 1), quorum);
      }
    }
    this.mayBeUnrecorded = count(Witness::mayAdd) >= Math.max(1, quorum);
  }

  private void consider(ReplyDigest reply, int quorum) {
    if (reply.hasReply() && count(each -> each.mayHaveSent(reply)) >= quorum) {
      possible.add(reply);
      chosen = isOfMost(reply) ? better(chosen, reply) : chosen;
    }
  }

  private boolean isOfMost(ReplyDigest reply) {
    return 2 * count(each -> beginsWith(each.reply, reply)) > witnesses.size();
  }

  private int count(Predicate<Witness> which) {
    int count = 0;
    for (Witness each : witnesses) {
      count += which.test(each) ? 1 : 0;
    }
    return count;
  }

  private static ReplyDigest better(ReplyDigest one, ReplyDigest other) {
    if (one.isSameReply(other)) {
      return one.merged(other);
    }
    return other.datagrams() > one.datagrams() ? other : one;
  }

  /** True as far as the digests can tell. */
  private static boolean beginsWith(ReplyDigest reply, ReplyDigest part) {
    return !part.hasReply()
        || (reply.hasReply()
            && reply.first() == part.first()
            && (reply.sum() == part.sum() || reply.datagrams() > part.datagrams()));
  }

  public Outcome judge(ReplyDigest own) {
    if (!shows(own, chosen)) {
      boolean isComparable =
          isStepped
              ? own.isBinding() || own.first() != chosen.first()
              : own.datagrams() == chosen.datagrams();
      return own.hasReply() && isComparable ? Outcome.DIFFERS : Outcome.UNSHOWN;
    }
    for (ReplyDigest each : possible) {
      if (!shows(own, each)) {
        return Outcome.UNDECIDED;
      }
    }
    return mayBeUnrecorded ? Outcome.UNDECIDED : Outcome.AGREES;
  }

  /** True if a server with this digest has sent all of the other reply. */
  private boolean shows(ReplyDigest own, ReplyDigest other) {
    if (isStepped && !own.hasReply() && other.sum() == ReplyDigest.hash(Outgoing.NOTHING)) {
      return true; // The report is lost, but clients have got nothing from this step.
    }
    boolean isWhole =
        other.datagrams() > 1 && other.isBinding() && (isStepped || other.isGapless());
    return beginsWith(own, other) && (!isWhole || own.sum() == other.sum());
  }

  /** The reply that most hosts of the view have recorded, or {@link ReplyDigest#NONE}. */
  public ReplyDigest chosen() {
    return chosen;
  }

  /** True if no reply has a majority, while some hosts have recorded one and others have not. */
  boolean lacksReplies() {
    int recorded = count(each -> each.reply.hasReply());
    return !chosen.hasReply() && recorded > 0 && recorded < witnesses.size();
  }

  /** The reply that a replay must give. */
  public ReplyDigest demanded() {
    return isDisputed() ? chosen : longest();
  }

  private ReplyDigest longest() {
    return possible.stream().reduce(chosen, Tally::better);
  }

  /** True if clients may have got more datagrams by this vote than by an undisputed earlier one. */
  public boolean addsTo(Tally earlier) {
    return !earlier.isDisputed() && longest().datagrams() > earlier.longest().datagrams();
  }

  /** True if clients may have got a reply, although no known record shows one. */
  public boolean isUnknown() {
    return mayBeUnrecorded && possible.isEmpty();
  }

  /** True if clients may have got either of two replies. */
  public boolean isDisputed() {
    ReplyDigest longest = longest();
    return !possible.stream().allMatch(each -> beginsWith(longest, each));
  }

  /** True if a host's answer may yet change what is demanded. */
  public boolean isOpen() {
    return count(Witness::mayAdd) > 0 && (isDisputed() || !longest().isSameReply(chosen));
  }
}
