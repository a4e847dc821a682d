package io.quorate.hosts.audit;

import io.quorate.hosts.audit.Tally.Witness;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Peers;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Asks the members for their hosts' digests and reports, from some request on. */
public final class DigestFetch {

  private static final class Source {
    /** Its member has sent, or was asked for, the digests of the requests below these. */
    long sentBelow;

    long askedBelow;
    long againNs;

    /** When it was first asked without an answer; the longest if it has answered. */
    long silentNs = Long.MAX_VALUE;

    /** The oldest report, since a later one may promise more than the earlier digests show. */
    @Nullable HostReport report;
  }

  /** A question asks for at most so many digests, so that all answers fit a link's queue. */
  final int ahead;

  private final Site site;
  private final OrderedPackets packets;
  private final ReplyDigests digests;
  private final long retryNs;
  private final Source[] sources;
  private long from = Long.MAX_VALUE;

  public DigestFetch(Site site, OrderedPackets packets, ReplyDigests digests) {
    this.site = site;
    this.packets = packets;
    this.digests = digests;
    this.retryNs = site.fabric.group().retransmitTicks() * site.fabric.group().tickNs();
    int hostsMax = IntStream.rangeClosed(1, site.members).map(site::hostsAt).max().orElse(0);
    this.ahead = Math.max(1, Peers.BURST / (1 + hostsMax * hostsMax)) * ReplyDigests.perNote(site);
    this.sources = new Source[site.hosts.size()];
    forget();
  }

  /** The next questions get new answers. */
  public void forget() {
    Arrays.setAll(sources, _ -> new Source());
    from = Long.MAX_VALUE;
  }

  /** Asks for the digests from the first of these requests on, a little ahead of their use. */
  void ask(long number, long last) {
    from = Math.min(from, number);
    for (int host = 0; host < sources.length; host++) {
      Source source = sources[host];
      if (source.sentBelow < number) {
        source.sentBelow = number;
        source.report = null;
      }
      boolean isDue = source.silentNs == Long.MAX_VALUE || site.nowNs() >= source.againNs;
      if (isDue && source.sentBelow <= Math.min(last, number + ahead)) {
        source.askedBelow = Math.min(last + 1, source.sentBelow + ahead);
        source.againNs = site.nowNs() + retryNs;
        source.silentNs = Math.min(source.silentNs, site.nowNs());
        site.toMemberOf(host, new Note.DigestsWanted(source.sentBelow, source.askedBelow, host));
      }
    }
  }

  /**
   * Returns the present time once a request's digests are here, and otherwise when to call again.
   *
   * @param insists true to wait one reply timeout for each member, and without limit for half of
   *     each view's hosts. Every majority includes one of those hosts
   */
  public long knownNs(Request request, boolean insists) {
    ask(request.number(), packets.log.requests());
    long knownNs = site.nowNs();
    for (View view : viewsOf(request)) {
      knownNs = Math.max(knownNs, knownNs(request.number(), view, insists));
    }
    return knownNs;
  }

  /** The views that may answer a request: its own, and later ones if it can have retries. */
  public Collection<View> viewsOf(Request request) {
    return site.setup.requestId() == null
        ? List.of(packets.views.at(request.offset()))
        : packets.views.from(request.offset());
  }

  private long knownNs(long number, View view, boolean insists) {
    long limitNs = insists ? site.patienceNs : Math.min(site.patienceNs, retryNs);
    boolean isAwaited = false;
    int heard = 0;
    long againNs = Long.MAX_VALUE;
    for (int host = 0; host < sources.length; host++) {
      Source source = sources[host];
      if (source.sentBelow > number) {
        heard += !view.isAll() || site.isIn(view, host) ? 1 : 0;
      } else if (!view.isAll() || site.isIn(view, host)) {
        isAwaited |= site.nowNs() - limitNs < source.silentNs;
        againNs = Math.min(againNs, source.againNs);
      }
    }
    return !isAwaited && (!insists || 2 * heard >= site.sizeOf(view)) ? site.nowNs() : againNs;
  }

  /** True if the question to this host's member has gone unanswered, and had to be repeated. */
  public boolean isOverdue(int host) {
    return sources[host].silentNs <= site.nowNs() - retryNs;
  }

  /** Call after the note's digests were copied. */
  public void received(Note.Digests note) {
    Source source = sources[note.report().voter().host()];
    long below = Math.min(source.askedBelow, note.below());
    if (note.from() <= source.sentBelow && below > source.sentBelow) {
      source.sentBelow = below;
      source.silentNs = below == source.askedBelow ? Long.MAX_VALUE : site.nowNs();
      source.report =
          source.report == null || note.report().done() < source.report.done()
              ? note.report()
              : source.report;
    }
  }

  /** Null unless the host's member has answered about this request. */
  @Nullable HostReport report(int host, long number) {
    return number >= from && number < sources[host].sentBelow ? sources[host].report : null;
  }

  /**
   * The votes of a view on the request with this number, or on a retry of it.
   *
   * @param own the host that is judged, whose later votes cannot contradict it
   * @param isClosed tells by a host's report whether to wait for no reply of that host
   */
  public Tally tally(View view, long number, int own, Predicate<HostReport> isClosed) {
    List<Witness> witnesses = new ArrayList<>(sources.length);
    for (int host = 0; host < sources.length; host++) {
      ReplyDigest reply = digests.of(number, host);
      // Without views, a host that has joined later votes too.
      if (site.isIn(view, host) || (!site.isByMajority() && reply.hasReply())) {
        HostReport report = report(host, number);
        witnesses.add(
            new Witness(reply, host != own && (report == null || !isClosed.test(report))));
      }
    }
    return new Tally(witnesses, site.quorumOf(witnesses.size()), site.isStepped);
  }
}
