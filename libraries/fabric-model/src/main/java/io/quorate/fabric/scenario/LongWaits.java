package io.quorate.fabric.scenario;

import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Explains in a run's summary why the clients of one service had to wait long for replies. The run
 * is split into periods wherever a fault begins or ends, and each period gets a cause.
 */
public final class LongWaits {
  private static final int LINES_MAX = 3;

  /**
   * The time allowed for a normal fail-over, as a multiple of the maximum election timeout. Shorter
   * client waits are not reported.
   */
  private static final long ELECTIONS = 2;

  /** The part of a client's waiting time that is attributed to one cause. */
  private record Share(long fromNs, long ns) {}

  private final Fabric fabric;
  private final WaitCauses causes;
  private final long failOverNs;
  private final long boundNs;

  /** The periods of the run in which the active faults stay the same, keyed by start time. */
  private final TreeMap<Long, WaitCauses.Period> periods = new TreeMap<>();

  /**
   * Prepares to explain the clients' long waits in one history; use the instance only once. If the
   * network has several services, {@code fabric} must describe the service of that history.
   */
  public LongWaits(Fabric fabric, Workload workload, WaitCauses.Setting setting) {
    this.fabric = fabric;
    this.causes = new WaitCauses(fabric, setting);
    this.failOverNs = ELECTIONS * fabric.group().electionTicksMax() * fabric.group().tickNs();
    this.boundNs = ServiceBound.of(fabric, workload).withLeaderNs();
    periods.put(Long.MIN_VALUE, new WaitCauses.Period(List.of(), fabric.group().initial(), ""));
  }

  /**
   * Returns a summary line for each of the worst causes of client waits. Each line gives the
   * longest wait with that cause.
   */
  public List<String> explain(FaultSchedule played, History history) {
    Map<String, Fault> faults = new TreeMap<>();
    played.faults().forEach(each -> faults.put(each.fault().describe(), each.fault()));
    List<ClientWait> waits =
        ClientWait.in(
            history,
            endNs(history),
            (timeNs, description, begins) ->
                mark(timeNs, description, faults.get(description), begins));
    divideWhereBfdNotices();
    Map<Long, WaitCauses.Cause> known = new TreeMap<>();
    Map<String, Share> longest = new LinkedHashMap<>();
    long worstNs = waits.stream().mapToLong(ClientWait::ns).max().orElse(0);
    for (ClientWait wait : waits) {
      if (wait.ns() > failOverNs) {
        notableShares(wait, wait.ns() == worstNs && worstNs > boundNs, known)
            .forEach((cause, share) ->
                longest.merge(
                    cause.text(), share, (one, other) -> one.ns >= other.ns ? one : other));
      }
    }
    List<String> lines = new ArrayList<>();
    longest.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> -each.getValue().ns))
        .limit(LINES_MAX)
        .forEach(each ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "%,d ms from %.2f s: %s",
                    each.getValue().ns / 1_000_000,
                    each.getValue().fromNs / 1e9,
                    each.getKey())));
    if (longest.size() > LINES_MAX) {
      lines.add("other causes, of shorter waits: " + (longest.size() - LINES_MAX));
    }
    return lines;
  }

  private static long endNs(History history) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    history.forEachEvent(
        event -> times.accept(event.timeNs()), mark -> times.accept(mark.timeNs()));
    return times.getMax();
  }

  /**
   * Splits a client's waiting time by cause, and returns the parts that are long enough to report.
   * If {@code needsALine} is true, the wait must be reported, so its longest part is always kept.
   */
  private Map<WaitCauses.Cause, Share> notableShares(
      ClientWait wait, boolean needsALine, Map<Long, WaitCauses.Cause> known) {
    Map<WaitCauses.Cause, Share> shares = new LinkedHashMap<>();
    periods
        .subMap(periods.floorKey(wait.fromNs()), wait.toNs())
        .forEach((beginNs, period) -> {
          long fromNs = Math.max(beginNs, wait.fromNs());
          long toNs =
              Math.min(
                  wait.toNs(),
                  Objects.requireNonNullElse(periods.higherKey(beginNs), Long.MAX_VALUE));
          shares.merge(
              known.computeIfAbsent(beginNs, _ -> causes.of(period, beginNs)),
              new Share(fromNs, toNs - fromNs),
              (first, later) -> new Share(first.fromNs, first.ns + later.ns));
        });
    long mostNs = shares.values().stream().mapToLong(Share::ns).max().orElse(0);
    shares
        .entrySet()
        .removeIf(each ->
            each.getValue().ns <= (each.getKey().isCertain() ? failOverNs : boundNs)
                && !(needsALine && each.getValue().ns == mostNs));
    return shares;
  }

  /**
   * Records that a fault begins or ends. {@code fault} is null for an event that no fault schedule
   * can express, such as a machine's silence.
   */
  private void mark(long timeNs, String description, @Nullable Fault fault, boolean begins) {
    if (fault instanceof Fault.Servers || fault instanceof Fault.Disturb) {
      return;
    }
    WaitCauses.Period before = periods.lastEntry().getValue();
    List<TimedFault> active = new ArrayList<>(before.active());
    Configuration configuration = before.configuration();
    if (!begins) {
      active.stream()
          .filter(each -> each.fault().equals(fault))
          .findFirst()
          .ifPresent(active::remove);
    } else if (fault instanceof Fault.Reconfigure(int group, Change change)
        && group == fabric.group().id()) {
      configuration = changed(configuration, change);
      // After a change of membership, a member that has lost its disk may be able to vote again.
      active.removeIf(each -> each.fault() instanceof Fault.DiskLost);
    } else if (fault != null && (!fault.isInstant() || causes.takesAVoteAway(fault))) {
      active.add(new TimedFault(Math.max(0, timeNs), TimedFault.UNTIL_HEALED, fault));
    }
    periods.put(
        Math.max(timeNs, periods.lastKey()),
        new WaitCauses.Period(active, configuration, description));
  }

  private Configuration changed(Configuration before, Change change) {
    try {
      return change.next(before, fabric.group());
    } catch (IllegalArgumentException impossible) {
      // The run skips a membership change that is invalid, so the group's members stay the same.
      return before;
    }
  }

  private void divideWhereBfdNotices() {
    List<Long> marksNs = List.copyOf(periods.tailMap(0L).keySet());
    for (long delayNs : fabric.links().stream().map(WaitCauses::detectionNs).distinct().toList()) {
      for (long markNs : marksNs) {
        periods.put(
            markNs + delayNs,
            Objects.requireNonNull(periods.floorEntry(markNs + delayNs)).getValue());
      }
    }
  }
}
