package io.quorate.hosts.stepfeed;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.feed.Feed.Readiness;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Restart;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.StepReport;
import org.jspecify.annotations.Nullable;

/** Starts a new server at the step, and at the time, of the state with which it is to begin. */
final class StepStart {

  /** The preloaded library refuses a server sooner, and names a better reason. */
  private static final long LATE_NS = 60_000 * Site.MS;

  private static final String LATE = "does not come to rest after its start";

  private final Site site;
  private final Signs meanings;
  private final Host host;
  private final PacketLog log;
  private final StepPort port;
  private final RestartTerms terms;

  /** When the first start was sent, or the longest; earlier reports are a former server's. */
  private long sentNs = Long.MAX_VALUE;

  private boolean isNamed;

  /** The server's answer; null while there is none. */
  private @Nullable StepReport answer;

  private long answeredNs = Long.MIN_VALUE;

  StepStart(Site site, Signs meanings, Host host, PacketLog log, StepPort port) {
    this.site = site;
    this.meanings = meanings;
    this.host = host;
    this.log = log;
    this.port = port;
    this.terms = new RestartTerms(site);
  }

  /**
   * Sends a new server the message that lets it run, if needed. Returns whether the server is ready
   * to go on from this saved state.
   */
  Readiness prepare(SavedStates.State state, HostKeeper.Look look) {
    if (answer != null) {
      boolean isEmpty =
          answer.state() == StepReport.State.AT_REST && answer.number() == state.requests();
      return isEmpty ? Readiness.READY : Readiness.NOT_EMPTY;
    }
    LogEntry.Clock clock = clockAt(state.offset());
    if (isLate() && !isNamed) {
      isNamed = true;
      site.note(HostEvent.Kind.SILENT, host.name(), host.name() + " has a server that " + LATE);
    }
    if (clock != null && (sentNs == Long.MAX_VALUE || !look.hasQueue())) {
      sentNs = Math.min(sentNs, site.nowNs());
      int tcpPort = site.hasStreams ? site.fabric.service().udpPort() : 0;
      port.add(clock.start(host.ipv4(), state.requests(), tcpPort));
      var _ = port.flush(); // The next look sends another.
      port.clear();
    }
    return Readiness.STARTING;
  }

  /**
   * The time, random seed and version of deterministic mode for a new server that begins at this
   * log offset; null if not known yet. The time is the log's time at that offset. The seed and the
   * version are those chosen at the latest restart of all servers.
   */
  private LogEntry.@Nullable Clock clockAt(long offset) {
    LogEntry.Clock then = log.clockAt(offset);
    LogEntry.Clock now = log.clock();
    if (then == null || now == null) {
      return null;
    }
    Restart restart = now.restart();
    if (restart == null) {
      return now.at(then.timeNs());
    }
    LogEntry.Clock first = restart.firstClock(then.timeNs());
    return terms.areAccepted(restart, first) ? first : null;
  }

  private boolean isLate() {
    return sentNs <= site.nowNs() - LATE_NS;
  }

  /** When the new server first answered the switch's start message. */
  long newsNs() {
    return answeredNs;
  }

  /** Why the new server is not ready yet, as text for the host's status. */
  String awaited() {
    if (log.clock() == null) {
      return "its server waits for the first tick";
    }
    return isLate() ? "its server " + LATE : "its server is starting";
  }

  /** Takes a report that cannot vote. */
  void take(StepReport report) {
    if (report.datagram() != null) {
      site.output.count(Count.WITHHELD_REPLY);
    }
    StepReport.State state = report.state();
    if (sentNs != Long.MAX_VALUE
        && (state == StepReport.State.AT_REST || state == StepReport.State.FOREIGN)) {
      meanings.name(host, report.signs());
      answeredNs = answer == null ? site.nowNs() : answeredNs;
      answer = report;
    }
  }

  /** The next timer of the server that is ready. */
  long timerNs() {
    return answer == null ? 0 : answer.timerNs();
  }

  void forget() {
    sentNs = Long.MAX_VALUE;
    isNamed = false;
    answer = null;
  }
}
