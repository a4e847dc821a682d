package io.quorate.hosts.audit;

import static io.quorate.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.hosts.site.HostRegisters.Field.EPOCH;

import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.log.Views;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.votes.LocalVotes;
import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.List;

/** Lets one host's replies vote, each after its digest is stored, and audits them. */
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
  }

  public Note.Voter voter() {
    return new Note.Voter(host, (int) registers.get(EPOCH));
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

  /** Keeps a datagram that has voted, for an edge that asks again. */
  public void keep(Reply reply) {
    recent.add(reply);
  }

  /** The datagrams of the reply to the request at this offset; none if it is not known. */
  public List<Reply> replyTo(long offset) {
    return recent.to(offset);
  }

  /** The server's reply to this request or retry is not known. */
  public void abstain(Request request) {
    if (mayVote(request.offset())) {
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
    for (Reply each : unsent) {
      if (!mayVote(each.request().offset())) {
        site.output.count(Count.WITHHELD_REPLY);
      } else if (!each.sockets().isEmpty()) {
        votes.add(voter(), each, viewSize(each.request().offset()));
      }
    }
    unsent.clear();
  }

  private boolean mayVote(long offset) {
    View view = views.at(offset);
    return view.isAll() && (site.isIn(view, host) || !site.isByMajority());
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

  /** Drops the replies of a server that has ended, or is wrong. */
  public void forget() {
    withhold(unsent);
    recent.clear();
  }

  private void withhold(List<Reply> replies) {
    replies.forEach(_ -> site.output.count(Count.WITHHELD_REPLY));
    replies.clear();
  }
}
