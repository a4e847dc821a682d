package io.quorate.fabric.hosts.views;

import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.site.Backoff;
import io.quorate.fabric.hosts.site.HostReport;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.paxos.Configuration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest report on each host, and whether all members can read views. */
public final class RollCall {
  private static final int CALLS_PER_PATIENCE = 4;

  /** This empty file says that all members can read views. */
  private static final String READERS = "readers1";

  private final Site site;
  private final PacketLog log;
  private final @Nullable HostReport[] reports;
  private final long[] heardNs;
  private final BitSet readers = new BitSet();
  private final Backoff greeting;

  /** Where the log ended at the calls of the last reply timeout, oldest first. */
  private final ArrayDeque<Long> ends = new ArrayDeque<>();

  private long callNs = Long.MIN_VALUE;
  boolean doAllRead;

  RollCall(Site site, PacketLog log) {
    this.site = site;
    this.log = log;
    this.reports = new HostReport[site.hosts.size()];
    this.heardNs = new long[reports.length];
    this.greeting = new Backoff(site, Backoff.PAUSE_MAX_NS);
    readers.set(site.node);
    this.doAllRead = site.setup.files().names().contains(READERS);
  }

  /** Tells the other members that this one reads views. Returns when to call again. */
  long greet(Configuration group) {
    if (!doAllRead
        && IntStream.rangeClosed(1, site.members).filter(group::isMember).allMatch(readers::get)) {
      noteThatAllRead();
    }
    if (!doAllRead && greeting.isOver()) {
      greeting.extend();
      site.toOtherMembers(new Note.ReadsViews(false));
    }
    return doAllRead ? Long.MAX_VALUE : site.nowNs() + site.patienceNs;
  }

  private void noteThatAllRead() {
    doAllRead = true;
    var _ = site.setup.files().append(READERS, new byte[0]);
  }

  public void take(int node, Note.ReadsViews note) {
    boolean isNew = !readers.get(node);
    readers.set(node);
    if (note.doAll() && !doAllRead) {
      noteThatAllRead();
    } else if (!note.doAll() && (doAllRead || isNew)) {
      site.output.toMember(node, new Note.ReadsViews(doAllRead).encode());
    }
  }

  /** The next call is at once, and a host must have read the log up to this offset. */
  void begin(long offset) {
    ends.clear();
    ends.add(offset);
    callNs = Long.MIN_VALUE;
  }

  /** Asks for new reports now and then. Returns when to call again. */
  long call() {
    if (site.nowNs() >= callNs) {
      callNs = site.nowNs() + site.patienceNs / CALLS_PER_PATIENCE;
      ends.add(fresh().mapToLong(HostReport::logEnd).reduce(log.end(), Math::max));
      if (ends.size() > CALLS_PER_PATIENCE + 1) {
        ends.remove();
      }
      for (int host = 0; host < reports.length; host++) {
        site.toMemberOf(host, new Note.DigestsWanted(0, 0, host, log.requests()));
      }
    }
    return callNs;
  }

  public void take(HostReport report) {
    reports[report.voter().host()] = report;
    heardNs[report.voter().host()] = site.nowNs();
  }

  /** Null unless the host's member has answered within a reply timeout. */
  @Nullable HostReport of(int host) {
    return host < reports.length && site.nowNs() - heardNs[host] < site.patienceNs
        ? reports[host]
        : null;
  }

  Stream<HostReport> fresh() {
    return IntStream.range(0, reports.length).mapToObj(this::of).filter(Objects::nonNull);
  }

  /** True once all members have answered a call at this time, or the next call is due. */
  boolean isComplete(long calledNs) {
    return Arrays.stream(heardNs).allMatch(each -> each > calledNs)
        || site.nowNs() - calledNs >= site.patienceNs / CALLS_PER_PATIENCE;
  }

  /** True if the host's server counts, and is less than a reply timeout behind the log. */
  boolean keepsUp(int host) {
    HostReport report = of(host);
    return report != null && report.isWorking() && report.read() >= ends.element();
  }

  boolean doMostKeepUp(View view) {
    long keeping =
        IntStream.range(0, reports.length)
            .filter(host -> site.isIn(view, host) && keepsUp(host))
            .count();
    return 2 * keeping > site.sizeOf(view);
  }
}
