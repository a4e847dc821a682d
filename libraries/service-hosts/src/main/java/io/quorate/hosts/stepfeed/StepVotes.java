package io.quorate.hosts.stepfeed;

import io.quorate.fabric.Host;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Outgoing;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns one host's reports into votes. All datagrams of a step go to each edge that has a recipient
 * of one, and to that of its request, so that every edge judges the same whole.
 */
final class StepVotes {

  /** The datagrams of one step beyond this are dropped. */
  private static final long STEP_BYTES_MAX = 16 << 20;

  /**
   * What a step has caused.
   *
   * @param replies those whose reports have come; a step without a datagram has one as well
   * @param signs of its reports
   */
  record Outcome(Request request, List<Reply> replies, boolean isWhole, int signs) {

    boolean hasDatagram() {
      return !replies.isEmpty() && replies.getFirst().payload().length > 0;
    }

    /** False for a step of an idle server, whose timers may be late; see {@link Ticker}. */
    boolean isActivity() {
      return (signs & StepReport.BUSY) != 0
          || ((!request.isTick() || hasDatagram()) && !request.is(Segment.Kind.BEAT));
    }

    /** True if the server has sent a client something, which a mere acknowledgement is not. */
    boolean servesClient() {
      return !request.isTick()
          && replies.stream()
              .map(each -> Outgoing.decode(each.payload()))
              .anyMatch(sent -> sent != null && sent.content().length > 0);
    }

    /** The number of the reply's datagrams that arrived before the first lost one. */
    int unbroken() {
      int count = 0;
      while (count < replies.size() && replies.get(count).datagram() == count) {
        count++;
      }
      return count;
    }

    /** The sum of the hashes of the reply's first {@code datagrams} datagrams. */
    int sum(int datagrams) {
      int sum = 0;
      for (Reply each : replies.subList(0, Math.min(datagrams, replies.size()))) {
        sum += ReplyDigest.hash(each.payload());
      }
      return sum;
    }

    /** The digest of the reply up to its first lost datagram. Clients may receive that part. */
    ReplyDigest digest() {
      int count = unbroken();
      int first = sum(1);
      int sum = count == 1 ? first : sum(count);
      if (!isWhole) {
        return count == 0 ? ReplyDigest.NONE : ReplyDigest.draft(first, sum, count);
      }
      ReplyDigest.Source source =
          replies.getFirst().mayDiffer() ? ReplyDigest.Source.UNSURE_HOST : ReplyDigest.Source.HOST;
      return new ReplyDigest(source, first, sum, count, 0, false);
    }
  }

  private final Site site;
  private final Signs meanings;
  private final Host host;
  private final Seat seat;

  /** Those of the oldest open step, by their index. */
  private final List<StepReport> reports = new ArrayList<>();

  private long reportBytes;
  private boolean hasSentElsewhere;

  StepVotes(Site site, Signs meanings, Host host, Seat seat) {
    this.site = site;
    this.meanings = meanings;
    this.host = host;
    this.seat = seat;
  }

  /** Takes a report on the oldest open step; false if it is a copy, or has no room. */
  boolean add(StepReport report) {
    if (reportBytes > STEP_BYTES_MAX
        || (!reports.isEmpty() && report.index() <= reports.getLast().index())) {
      return false;
    }
    StepReport.Datagram sent = report.datagram();
    reportBytes += sent == null ? 0 : sent.payload().length;
    return reports.add(report);
  }

  /** Ends the oldest open step, whose entry this is. */
  Outcome close(long offset, LogEntry entry) {
    Request request = Request.of(offset, entry);
    List<Long> sockets = sockets(request);
    boolean mayDiffer = site.mayDiffer(request);
    List<Reply> replies = new ArrayList<>(reports.size());
    int signs = 0;
    boolean isWhole = false;
    for (StepReport report : reports) {
      StepReport.Datagram sent = report.datagram();
      boolean isLast = report.state() == StepReport.State.AT_REST;
      byte[] vote =
          sent == null
              ? Outgoing.NOTHING
              : new Outgoing(
                      sent.payload(),
                      Request.address(socket(sent, request)),
                      sent.address(),
                      sent.port(),
                      sent.sourcePort(),
                      report.index(),
                      isLast)
                  .encode();
      isWhole = isLast && report.index() == replies.size();
      signs |= report.signs();
      int tos = sent == null ? 0 : sent.tos();
      replies.add(new Reply(request, report.index(), tos, vote, mayDiffer, sockets));
    }
    reports.clear();
    reportBytes = 0;
    return new Outcome(request, replies, isWhole, signs);
  }

  /**
   * The client's socket by which a datagram leaves: its recipient's, or else the request's. 0 if
   * the step has no single sender.
   */
  private long socket(StepReport.Datagram sent, Request request) {
    if (site.client(sent.address()) != null) {
      return Request.socket(sent.address(), sent.port());
    }
    hasSentElsewhere |= !request.isTick();
    JoinedDatagrams joined = request.joinedDatagrams();
    int first = Request.address(request.socket());
    return joined == null || joined.parts().stream().allMatch(each -> each.client() == first)
        ? request.socket()
        : 0;
  }

  /** True once a server has answered a request to an address that is no client's. */
  boolean hasSentElsewhere() {
    return hasSentElsewhere;
  }

  /** One for each edge that gets the step's votes. */
  private List<Long> sockets(Request request) {
    StepReport.Datagram only = reports.size() == 1 ? reports.getFirst().datagram() : null;
    if (only != null && !request.isTick() && socket(only, request) == request.socket()) {
      return List.of(request.socket());
    }
    Map<String, Long> byEdge = new LinkedHashMap<>();
    add(byEdge, request.socket());
    for (StepReport report : reports) {
      StepReport.Datagram sent = report.datagram();
      if (sent != null) {
        add(byEdge, socket(sent, request));
      }
    }
    return List.copyOf(byEdge.values());
  }

  private void add(Map<String, Long> byEdge, long socket) {
    Host client = site.client(Request.address(socket));
    if (client != null) {
      byEdge.putIfAbsent(client.attachedTo(), socket);
    }
  }

  /** Lets the outcome vote if it {@code counts}, and keeps it for retries either way. */
  void cast(Outcome outcome, boolean counts) {
    Request request = outcome.request();
    meanings.name(host, outcome.signs());
    if (!counts && outcome.isWhole()) {
      outcome.replies().forEach(seat::add);
    }
    if (!counts || !seat.record(request.number(), outcome.digest())) {
      outcome.replies().stream()
          .filter(each -> each.payload().length > 0)
          .forEach(_ -> site.output.count(Count.WITHHELD_REPLY));
      return;
    }
    meanings.count(outcome.signs());

    if (!outcome.isWhole()) {
      site.output.count(Count.LOST_REPORT);
    }
    if (outcome.replies().isEmpty() && !request.isTick()) {
      seat.abstain(request);
    }
    for (Reply reply : outcome.replies()) {
      Outgoing sent =
          request.isTick() || hasSentElsewhere ? Outgoing.decode(reply.payload()) : null;
      if (sent != null && sent.client() == 0) {
        site.output.count(Count.NO_RECIPIENT);
      }
      seat.add(reply);
    }
  }

  /** Answers the retry at this offset with what its sender got the first time. */
  void repeat(long offset, LogEntry retry) {
    List<Reply> first = seat.replyTo(retry.original());
    // A reply that lacks a datagram would move the others to new places in the vote.
    first = !first.isEmpty() && first.getLast().datagram() == first.size() - 1 ? first : List.of();
    site.output.count(first.isEmpty() ? Count.RETRY_UNANSWERED : Count.RETRY_ANSWERED);
    Request again = Request.of(offset, retry);
    int index = 0;
    for (Reply each : first) {
      Outgoing sent = Outgoing.decode(each.payload());
      if (sent != null
          && sent.client() == Request.address(again.socket())
          && (sent.address() != sent.client() || sent.port() == Request.port(again.socket()))) {
        Request original = Request.of(offset, each.request().number(), retry.packet());
        seat.add(new Reply(original, index++, each.tos(), each.payload(), each.mayDiffer()));
      }
    }
    if (index == 0) {
      seat.abstain(again);
    }
  }

  void forget() {
    seat.forget();
    reports.clear();
    reportBytes = 0;
  }
}
