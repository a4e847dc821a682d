package io.quorate.hosts.packetfeed;

import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.votes.Reply;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/**
 * Holds one host's replies until they may go to the client's switch for the majority vote. A reply
 * waits until the server is known to have read all earlier requests. A provisional hash of the
 * reply is recorded when the reply is sent, and the final hash after the next inspection of the
 * server's socket.
 *
 * <p>A server may restart at any moment, and then answers from an empty state. The vote cannot
 * protect clients if most hosts do that. So a reply also waits until a check made <em>after</em>
 * its arrival has shown that the same server is still running.
 */
final class HeldReplies {

  /** {@code serial} numbers the datagrams that have come from the host. */
  private record Held(SentRequest sent, Reply reply, ReplyDigest draft, long serial, long cameNs) {}

  /** A retry that is answered after the datagram with this serial number. */
  private record Retry(long offset, LogEntry entry, long serial) {}

  private final Site site;
  private final Feed feed;
  private final LostDatagrams losses;
  private final Seat seat;

  /** Replies that have yet to vote, and those that have voted since the last look; oldest first. */
  private final ArrayDeque<Held> held = new ArrayDeque<>();

  private final ArrayDeque<Held> voted = new ArrayDeque<>();
  private final ArrayDeque<Retry> retries = new ArrayDeque<>();

  /** The datagrams up to this serial number are known to come from the server that is fed. */
  private long verified;

  HeldReplies(Feed feed, LostDatagrams losses) {
    this.site = feed.site;
    this.feed = feed;
    this.losses = losses;
    this.seat = feed.seat;
  }

  /** The offset of the first entry whose reply is still held; otherwise the longest. */
  long heldFrom() {
    return LongStream.concat(
            held.stream().mapToLong(each -> each.sent().request.offset()),
            retries.stream().mapToLong(Retry::offset))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** The datagrams and retries that have yet to vote. */
  int size() {
    return held.size() + retries.size();
  }

  /** Takes the datagram that {@code sent} has just counted. */
  void add(SentRequest sent, int tos, byte[] payload, long serial) {
    boolean mayDiffer = sent.isUnsure || site.mayDiffer(sent.request);
    Reply reply = new Reply(sent.request, sent.datagrams - 1, tos, payload, mayDiffer);
    ReplyDigest draft = ReplyDigest.draft(sent.first, sent.sum, sent.datagrams);
    held.add(new Held(sent, reply, draft, serial, site.nowNs()));
  }

  /** The keeper has seen the same server after the datagram with this serial number. */
  void verify(long serial) {
    verified = Math.max(verified, serial);
  }

  /** True if a new server may have sent the latest reply. */
  boolean hasUnverified() {
    return !held.isEmpty() && held.getLast().serial() > verified;
  }

  /** When that reply came; {@code Long.MAX_VALUE} if all replies are verified. */
  long unverifiedNs() {
    return hasUnverified() ? held.getLast().cameNs() : Long.MAX_VALUE;
  }

  /** True if a request has been answered that is not known to be read, or follows such a one. */
  boolean isAnyAhead() {
    for (Held each : held.reversed()) {
      if (each.sent().request.offset() >= feed.readAt()) {
        return true;
      }
    }
    return false;
  }

  /** Lets the replies go that need wait no longer. */
  void release() {
    if (held.isEmpty() || held.element().serial() > verified) {
      return;
    }
    for (int left = held.size(); left > 0; left--) {
      Held each = held.remove();
      long offset = each.sent().request.offset();
      if (each.serial() <= verified && offset < feed.readAt()) {
        release(each);
        while (!retries.isEmpty() && retries.element().serial() <= each.serial()) {
          Retry retry = retries.remove();
          answer(retry.offset(), retry.entry());
        }
      } else {
        held.add(each);
      }
    }
  }

  private void release(Held each) {
    Reply reply = each.reply();
    Request request = reply.request();
    if (!feed.counts(request.offset())) {
      site.output.count(Count.WITHHELD_REPLY);
      if (each.sent().lacksDigest && feed.demands.checks(request)) {
        seat.replayed(request.number(), each.draft());
      }
      seat.add(reply);
    } else if (seat.record(request.number(), each.draft())) {
      assert !feed.registers.isReplaying() : "a host votes before the end of its replay";
      seat.add(reply);
      voted.add(each);
    } else {
      site.output.count(Count.WITHHELD_REPLY);
    }
  }

  /**
   * Answers the retry at this offset after the replies that are held. The feed goes on meanwhile,
   * so one look serves many retries.
   */
  void repeat(long offset, LogEntry retry) {
    if (held.isEmpty()) {
      answer(offset, retry);
    } else {
      retries.add(new Retry(offset, retry, held.getLast().serial()));
    }
  }

  /** Votes with the first reply, or abstains if that reply is not known. */
  private void answer(long offset, LogEntry retry) {
    List<Reply> first = seat.replyTo(retry.original()).stream().filter(this::isRepeatable).toList();
    site.output.count(first.isEmpty() ? Count.RETRY_UNANSWERED : Count.RETRY_ANSWERED);
    if (first.isEmpty()) {
      seat.abstain(Request.of(offset, retry.number(), retry.packet()));
    }
    for (Reply each : first) {
      Request again = Request.of(offset, each.request().number(), retry.packet());
      seat.add(new Reply(again, each.datagram(), each.tos(), each.payload(), each.mayDiffer()));
    }
  }

  /** A datagram that may be an earlier request's would be repeated with every retry of this one. */
  private boolean isRepeatable(Reply reply) {
    RequestId id = Objects.requireNonNull(site.setup.requestId());
    return !reply.mayDiffer()
        || site.mayDiffer(reply.request())
        || id.hash(reply.payload()) == id.hash(reply.request().payload());
  }

  /** Keeps the digests of the replies that were whole before this time. */
  void keepDigests(long askedNs) {
    while (!voted.isEmpty()
        && voted.element().sent().activeNs <= askedNs - ReplyMatcher.LINGER_NS) {
      Held each = voted.remove();
      SentRequest sent = each.sent();
      ReplyDigest whole =
          sent.digest(each.reply().mayDiffer(), losses.isLosslessSince(sent.sentNs));
      var _ = seat.record(sent.request.number(), whole);
    }
  }

  /** Drops all replies, because the server's state is wrong. */
  void clear() {
    seat.forget();
    keepDigests(Long.MAX_VALUE); // Clients may have got these replies.
    held.forEach(_ -> site.output.count(Count.WITHHELD_REPLY));
    held.clear();
    retries.forEach(_ -> site.output.count(Count.RETRY_UNANSWERED));
    retries.clear();
  }
}
