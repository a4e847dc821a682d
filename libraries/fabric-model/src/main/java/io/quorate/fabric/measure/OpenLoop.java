package io.quorate.fabric.measure;

import io.quorate.fabric.measure.RequestTimes.Request;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** What became of an offered rate: whether it was sent on time, and whether it was answered. */
final class OpenLoop {

  /** What could not keep up with the rate. */
  enum Overload {
    NONE,
    SERVICE,
    /** The service was as fast as ever, but every client process was waiting for it. */
    PROCESSES,
    /** Live clients had idle processes, and were late all the same. */
    SCHEDULE
  }

  /** Live clients have lost their schedule if a tenth of their requests is this late. */
  private static final long LATE_NS = 10_000_000;

  /** A service that takes this many times its shortest round trip has a queue. */
  private static final int SLOWER = 2;

  /** The requests of one host so far. */
  private static final class HostState {
    final PriorityQueue<Long> endsNs = new PriorityQueue<>();
    long roundTripNs = Long.MAX_VALUE;

    /** Until when all processes were last busy. */
    long fullUntilNs = Long.MIN_VALUE;
  }

  private final Window window;
  private final Backlog unanswered;
  private final LongStream.Builder delaysNs = LongStream.builder();
  private final Durations delays;
  private final int processesMax;
  private long planned;
  private long neverSent;
  private long unsentInWindow;
  private long firstUnsentNs;
  private long waited;

  /** Of the requests that were sent in the window, how many were slow, less how many were not. */
  private long slowMajority;

  OpenLoop(List<RequestTimes> services, Window window) {
    this.window = window;
    this.processesMax = services.getFirst().offer().processesMax();
    this.firstUnsentNs = window.toNs();
    this.unanswered = new Backlog(afterFirstRoundTrips(services, window));
    for (RequestTimes service : services) {
      Map<Integer, HostState> hosts = new TreeMap<>();
      service.forEach(each -> sent(each, hosts.computeIfAbsent(each.host(), _ -> new HostState())));
      service.forEachUnsent(window.toNs(), this::unsent);
    }
    this.delays = new Durations(delaysNs);
  }

  /** Until each host can have an answer, a backlog grows without any overload. */
  private static Window afterFirstRoundTrips(List<RequestTimes> services, Window window) {
    return window.from(
        services.stream()
            .flatMap(each -> each.earliestAnswersNs().values().stream())
            .reduce(0L, Math::max));
  }

  private void sent(Request request, HostState host) {
    boolean hasWaited = request.plannedNs() < host.fullUntilNs;
    while (!host.endsNs.isEmpty() && host.endsNs.element() <= request.sentNs()) {
      host.endsNs.remove();
    }
    host.endsNs.add(request.endedNs());
    if (host.endsNs.size() >= processesMax) {
      host.fullUntilNs = host.endsNs.element();
    }
    long tookNs = request.isAnswered() ? request.endedNs() - request.sentNs() : Long.MAX_VALUE;
    host.roundTripNs = Math.min(host.roundTripNs, tookNs);
    if (window.hasRequest(request.sentNs())) {
      slowMajority += !request.isAnswered() || tookNs / SLOWER > host.roundTripNs ? 1 : -1;
    }
    unanswered.add(
        request.plannedNs(), request.isAnswered() ? request.endedNs() : RequestTimes.NEVER);
    if (window.hasRequest(request.plannedNs())) {
      planned++;
      waited += hasWaited ? 1 : 0;
      if (!hasWaited) {
        delaysNs.add(request.sentNs() - request.plannedNs());
      }
    }
  }

  private void unsent(long plannedNs) {
    neverSent++;
    firstUnsentNs = Math.min(firstUnsentNs, plannedNs);
    unanswered.add(plannedNs, RequestTimes.NEVER);
    if (window.hasRequest(plannedNs)) {
      planned++;
      unsentInWindow++;
    }
  }

  Overload overload() {
    if (delays.percentileNs(90) > LATE_NS) {
      return Overload.SCHEDULE;
    } else if (!unanswered.grows()) {
      return Overload.NONE;
    }
    return neverSent + waited > 0 && slowMajority < 0 ? Overload.PROCESSES : Overload.SERVICE;
  }

  double offeredPerSecond() {
    return window.perSecond(planned);
  }

  /** How late the measured requests were sent that did not wait for a process. */
  Durations delays() {
    return delays;
  }

  /** Measured requests that were sent late because all processes of their host were busy. */
  long waited() {
    return waited;
  }

  int processesMax() {
    return processesMax;
  }

  long neverSent() {
    return neverSent;
  }

  long unsentInWindow() {
    return unsentInWindow;
  }

  /** How long the oldest request that was never sent had waited when the load ended. */
  long unsentWaitNs() {
    return window.toNs() - firstUnsentNs;
  }
}
