package io.quorate.fabric.hosts.views;

import static io.quorate.fabric.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.fabric.hosts.site.HostRegisters.Field.EPOCH;
import static io.quorate.fabric.hosts.site.HostRegisters.Field.READ;

import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.log.OrderedPackets;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.log.Views;
import io.quorate.fabric.hosts.site.HostRegisters;
import io.quorate.fabric.hosts.site.HostReport;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.ReplyDigests;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.votes.LocalVotes;
import io.quorate.fabric.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.List;

/**
 * One host's place in the log's views. A reply votes only after its digest is stored, and only in a
 * view that the server has entered.
 *
 * <p>A server enters a view of all hosts once it agrees with each host that has voted alone before.
 * Any other difference is harmless there, since a majority outvotes it. A server votes alone only
 * if it agrees with everything that clients may have got.
 */
public final class Seat {
  /** How far back in the log a vote can be repeated, unless retries need more. */
  private static final long REACH_BYTES = 1 << 19;

  private static final int HELD_MAX = 1 << 10;

  public final Audit audit;

  /** The index of the host among the service's hosts. */
  public final int host;

  public final Site site;
  public final OrderedPackets packets;
  public final ReplyDigests digests;
  public final HostRegisters registers;
  private final Views views;
  private final LocalVotes votes;
  private final FirstReplies recent;
  private final List<Reply> unsent = new ArrayList<>();

  /** The latest view for which the open requests have been voted on. */
  private View entered;

  /** Since when the feed has waited for the audit, and at which entry. */
  private long heldNs = Long.MAX_VALUE;

  private long heldAt;
  private boolean holdsVotes;

  public Seat(
      Site site,
      int host,
      OrderedPackets packets,
      ReplyDigests digests,
      LocalVotes votes,
      HostRegisters registers) {
    this.site = site;
    this.host = host;
    this.packets = packets;
    this.views = packets.views;
    this.digests = digests;
    this.votes = votes;
    this.registers = registers;
    this.audit = new Audit(this);
    this.recent =
        new FirstReplies(site.setup.requestId() == null ? REACH_BYTES : packets.retryReachBytes());
    this.entered = views.latest();
  }

  public Note.Voter voter() {
    return new Note.Voter(host, (int) registers.get(EPOCH));
  }

  /** True if the server may get the entry at this offset, on which it would vote. */
  public boolean mayGet(long offset) {
    boolean may = hasEntered(offset);
    heldNs = may ? Long.MAX_VALUE : Math.min(heldNs, site.nowNs());
    heldAt = offset;
    return may;
  }

  private boolean hasEntered(long offset) {
    View view = views.at(offset);
    if (view.isAlone()) {
      return view.host() != host
          || audit.hasPassed(Math.max(view.from(), registers.get(COUNTS_FROM)));
    }
    return audit.hasPassed(views.endOfAlone(offset));
  }

  /** The entry before which the feed has waited for a reply timeout or longer; otherwise -1. */
  long heldAt() {
    return heldNs <= site.nowNs() - site.patienceNs ? heldAt : -1;
  }

  /** True if the server cannot vote again until the audit gets further. */
  public boolean isHeld() {
    return heldAt() >= 0 || audit.isBarredFor(0);
  }

  /** True unless the audit has found a reason why the server must not vote alone. */
  boolean isClean() {
    return audit.unshown() == 0 && audit.isSound();
  }

  /** Adds to the digest of a reply that is to vote. False if the host has voted otherwise. */
  public boolean record(long number, ReplyDigest digest) {
    ReplyDigest before = digests.of(number, host);
    if (before.hasReply() && digest.hasReply() && before.first() != digest.first()) {
      audit.cannotShow(number);
      return false;
    }
    digests.put(number, host, before.merged(digest));
    return true;
  }

  /** Records a replayed reply that has passed the proof. An earlier vote that differs has lost. */
  public void replayed(long number, ReplyDigest digest) {
    ReplyDigest before = digests.of(number, host);
    if (digest.hasReply() && !digest.isSameReply(before)) {
      digests.put(number, host, site.isStepped ? digest : digest.timedAs(digest.merged(before)));
    }
  }

  /** Keeps a datagram for retries, and lets it vote unless it is replayed. */
  public void add(Reply reply) {
    recent.add(reply);
    if (reply.request().offset() >= registers.get(COUNTS_FROM)) {
      unsent.add(reply);
    }
  }

  /** The datagrams of the reply to the request at this offset; none if it is not known. */
  public List<Reply> replyTo(long offset) {
    return recent.to(offset);
  }

  /** The server's reply to this request or retry is not known. */
  public void abstain(Request request) {
    if (views.at(request.offset()).isAll() && mayVote(request.offset())) {
      votes.abstain(voter(), request);
    }
  }

  /** While this is on, the votes wait. */
  public void hold(boolean on) {
    holdsVotes = on;
  }

  /** Sends the votes. Call after their digests have been written. */
  public void release() {
    if (holdsVotes) {
      withhold(unsent.subList(0, Math.max(0, unsent.size() - HELD_MAX)));
      return;
    }
    View view = views.latest();
    if (view.since() != entered.since() && hasEntered(view.from())) {
      entered = view;
      if (view.from() < view.since()) {
        unsent.clear();
        recent.from(Math.max(view.from(), registers.get(COUNTS_FROM))).forEach(unsent::add);
      }
    }
    for (Reply each : unsent) {
      if (!mayVote(each.request().offset())) {
        site.output.count(Count.WITHHELD_REPLY);
      } else if (views.at(each.request().offset()).isAlone()) {
        votes.send(each, List.of(voter()), 1);
      } else if (!each.sockets().isEmpty()) {
        votes.add(voter(), each, viewSize(each.request().offset()));
      }
    }
    unsent.clear();
  }

  private boolean mayVote(long offset) {
    View view = views.at(offset);
    boolean isIn =
        view.isAll()
            ? site.isIn(view, host) || !site.isByMajority()
            : hasEntered(offset) && isClean();
    return views.mayVote(host, offset) && isIn;
  }

  private int viewSize(long offset) {
    View view = views.at(offset);
    return view.isLikeFirst() ? 0 : site.sizeOf(view);
  }

  /** Repeats the votes on an entry for the edge of this socket. Call after {@link #release}. */
  public void again(long offset, long socket) {
    if (!holdsVotes && offset >= registers.get(COUNTS_FROM) && mayVote(offset)) {
      replyTo(offset).forEach(each -> votes.send(each, List.of(voter()), viewSize(offset), socket));
    }
  }

  /** The first request that the server would take over if it voted alone after this seal. */
  long firstOpen(View seal) {
    return recent
        .from(Math.max(registers.get(COUNTS_FROM), audit.answered))
        .mapToLong(each -> each.request().offset())
        .min()
        .orElse(seal.since());
  }

  /** Drops the replies of a server that has ended, or is wrong. */
  public void forget() {
    withhold(unsent);
    recent.clear();
    heldNs = Long.MAX_VALUE;
  }

  private void withhold(List<Reply> replies) {
    replies.forEach(_ -> site.output.count(Count.WITHHELD_REPLY));
    replies.clear();
  }

  /** The digests of the requests up to this number may be lost. */
  public void mayHaveLost(long number) {
    if (number > audit.marks.lostUpTo) {
      audit.marks.lostUpTo = number;
      audit.marks.audited = 0;
      audit.marks.store(audit.unshown());
    }
  }

  /** The host votes on no entry below {@code done} any more, even without a seal. */
  public HostReport report(long logEnd, long done, boolean isFed, boolean isWorking) {
    audit.followViews();
    boolean isBarred = audit.isBarredFor(0) || (views.latest().host() == host && !isClean());
    return new HostReport(
        voter(),
        logEnd,
        registers.get(READ),
        Math.max(done, views.sealedBelow()),
        audit.marks.audited,
        audit.marks.lostUpTo,
        isFed,
        isWorking && !isBarred,
        audit.isSound());
  }
}
