package io.quorate.fabric.measure;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.Call;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.history.Outcome;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.client.OfferedRate;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** When each request to one service was planned, was sent and ended. */
final class RequestTimes {

  /** The end of a request that was open when the run ended. */
  static final long NEVER = Long.MAX_VALUE;

  /**
   * @param host the place of the process's host among the client hosts
   * @param plannedNs equals {@code sentNs} in a closed loop
   * @param isAnswered also if the answer is a refusal
   * @param refusal the answer, if it is an error
   */
  record Request(
      int process,
      int host,
      long plannedNs,
      long sentNs,
      long endedNs,
      Outcome outcome,
      boolean isAnswered,
      @Nullable String refusal) {

    /** Only such a request counts for throughput and latency. */
    boolean isServed() {
      return isAnswered && refusal == null;
    }

    long latencyNs() {
      return endedNs - plannedNs;
    }
  }

  /** A host's arrivals, at the times of the history. */
  private record Schedule(OfferedRate.Arrivals arrivals, long originNs) {
    long nextNs() {
      return originNs + arrivals.nextNs();
    }
  }

  private final Load load;
  private final int service;
  private final History history;
  private final List<String> hosts;

  /** By operation; empty in a closed loop. */
  private final long[] plannedNs;

  /** The operations whose answers are errors. */
  private final BitSet errors = new BitSet();

  RequestTimes(Load load, int service) {
    this.load = load;
    this.service = service;
    this.history = load.histories().get(service);
    this.hosts =
        load.workload() == null || load.kind() == Load.Kind.NODES
            ? List.of()
            : load.fabric().hosts().stream()
                .filter(each -> each.role() == Host.Role.CLIENT)
                .map(Host::name)
                .toList();
    this.plannedNs = new long[load.isOpenLoop() ? history.size() : 0];
    var _ = plan();
    for (int id = 0; id < history.size(); id++) {
      String answer = answer(id);
      errors.set(id, answer != null && ErrorReplies.isError(history.call(id), answer));
    }
  }

  /** Fills in the planned times, and returns what is left of each host's schedule. */
  private Map<Integer, Schedule> plan() {
    Map<Integer, Schedule> schedules = new TreeMap<>();
    for (int id = 0; id < plannedNs.length; id++) {
      Operation each = history.operation(id);
      Schedule schedule =
          schedules.computeIfAbsent(hostOf(each.process()), host -> schedule(host, each));
      plannedNs[id] = schedule.nextNs();
      schedule.arrivals().advance();
    }
    return schedules;
  }

  private Schedule schedule(int host, Operation first) {
    OfferedRate.Arrivals arrivals = offer().arrivals(new SeededRandom(load.seed()), host, service);
    return new Schedule(arrivals, first.invokedNs() - arrivals.nextNs());
  }

  /** By host, the load's start plus its shortest round trip. */
  Map<Integer, Long> earliestAnswersNs() {
    Map<Integer, Long> timesNs = new TreeMap<>();
    forEach(each -> {
      if (each.isAnswered()) {
        timesNs.merge(each.host(), load.startNs() + each.endedNs() - each.sentNs(), Math::min);
      }
    });
    return timesNs;
  }

  /** Only in an open loop. */
  OfferedRate offer() {
    Workload workload = load.workload();
    assert workload != null;
    return OfferedRate.of(workload, load.fabric());
  }

  /** Visits the requests that were sent, in that order. */
  void forEach(Consumer<Request> visitor) {
    for (int id = 0; id < history.size(); id++) {
      Operation each = history.operation(id);
      Outcome outcome = each.call().outcome();
      boolean isAnswered =
          outcome == Outcome.OK || (outcome == Outcome.FAIL && load.kind() != Load.Kind.NODES);
      visitor.accept(
          new Request(
              each.process(),
              hostOf(each.process()),
              plannedNs.length == 0 ? each.invokedNs() : plannedNs[id],
              each.invokedNs(),
              each.returnedNs() == Event.NO_TIME ? NEVER : each.returnedNs(),
              outcome,
              isAnswered,
              isAnswered && errors.get(id) ? answer(id) : null));
    }
  }

  /** A call with a key has a stored value as its output, and any other has the whole answer. */
  private @Nullable String answer(int id) {
    Call call = history.call(id);
    Object answer =
        call.outcome() == Outcome.FAIL
            ? history.errorOf(id)
            : call.key() == null ? call.output() : null;
    return answer instanceof String text ? text : null;
  }

  /** Visits the planned times before {@code untilNs} of the requests that were never sent. */
  void forEachUnsent(long untilNs, LongConsumer visitor) {
    for (Schedule each : plan().values()) {
      for (; each.arrivals().hasNext() && each.nextNs() < untilNs; each.arrivals().advance()) {
        visitor.accept(each.nextNs());
      }
    }
  }

  private int hostOf(int process) {
    Workload workload = load.workload();
    return workload == null || hosts.isEmpty() ? 0 : process / workload.processesPerClient();
  }

  /** The name of the request's host; empty if it is on no known host. */
  String host(Request request) {
    return hosts.isEmpty() ? "" : hosts.get(request.host());
  }

  /** As the timeline names the process; its number if it is on no known host. */
  String client(Request request) {
    Workload workload = load.workload();
    if (workload == null || hosts.isEmpty()) {
      return Integer.toString(request.process());
    }
    int many = workload.processesPerClient();
    return ClientProcesses.processName(
        hosts.get(request.host()), service * many + request.process() % many);
  }
}
