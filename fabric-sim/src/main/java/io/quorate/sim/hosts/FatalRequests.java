package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.scenario.Spared;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.sim.Excuse;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.SimulatedServer.Fate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Draws the requests at which the servers of one service end or hang, and plays their operator. */
final class FatalRequests {

  private static final int REQUESTS_MAX = 2;
  private static final int HANGS_ONE_IN = 4;
  private static final long OPERATOR_NS = 250_000_000;

  /**
   * A server that hangs is ended after a second, and one that has ended is replaced after a second.
   * The operator may have to allow that, or the skip.
   */
  private static final long STRIKE_NS = 1_000_000_000 + OPERATOR_NS;

  /** So many failures of a host show the fatal request. Further ones earn the fabric no time. */
  private static final int STRIKES_NEEDED = 2;

  private enum Kind {
    /** Every server fails. */
    ALWAYS,
    /** The first two servers of each host fail, so a skip races against a server that survives. */
    AT_FIRST,
    /** As before, but one host never fails, and may answer the client. */
    BUT_ONE,
    /** The request is answered, and then each host fails twice in a replay. */
    IN_REPLAY
  }

  /** {@code tries} counts by host how often the request has come. */
  private record Fatal(
      Step step, Kind kind, Fate fate, String firstHost, Map<String, Integer> tries) {

    boolean strikes(String host) {
      int count = tries.merge(host, 1, Integer::sum);
      return switch (kind) {
        case ALWAYS -> true;
        case AT_FIRST -> count <= 2;
        case BUT_ONE -> count <= 2 && !host.equals(firstHost);
        case IN_REPLAY -> count == 2 || count == 3;
      };
    }
  }

  private final Surroundings context;
  private final int serviceIndex;
  private final SeededRandom random;
  private final Excuse otherFaults;
  private final TreeMap<Long, Fatal> bySteps = new TreeMap<>();

  /** By host and step, the failures since the healing. */
  private final Map<String, Integer> lateStrikes = new TreeMap<>();

  /** The last step that any server has got, and when the next fatal request is due. */
  private long latest;

  private long dueNs;

  /** The parts that have made a joined step fatal, and are fatal again when they come alone. */
  private final List<Predicate<Step>> culprits = new ArrayList<>();

  FatalRequests(Surroundings context, int serviceIndex) {
    this.context = context;
    this.serviceIndex = serviceIndex;
    this.otherFaults =
        new Excuse(
            context::faults,
            each -> !(each instanceof Fault.Servers || each instanceof Fault.Crash));
    this.random = new SeededRandom(context.seed()).split("fatal/" + serviceIndex);
    this.dueNs = random.nextLong(context.durationNs());
    context.simulator().after(OPERATOR_NS, this::attend);
  }

  /** What this step makes of a host's server. */
  Fate fateOf(String host, Step step) {
    if (step.number() > latest && culprits.removeIf(each -> each.test(step))) {
      bySteps.put(step.number(), new Fatal(step, Kind.ALWAYS, Fate.ENDS, host, new TreeMap<>()));
    } else if (step.number() > latest && isDue(step)) {
      Kind kind = random.nextBoolean() ? Kind.ALWAYS : Kind.values()[1 + random.nextInt(3)];
      boolean hangs = kind == Kind.ALWAYS && random.nextInt(HANGS_ONE_IN) == 0;
      bySteps.put(
          step.number(),
          new Fatal(step, kind, hangs ? Fate.HANGS : Fate.ENDS, host, new TreeMap<>()));
      if (kind == Kind.ALWAYS) {
        chooseCulprit(step);
      }
      dueNs += random.nextBoolean() ? 0 : random.nextLong(2 * context.durationNs());
    }
    latest = Math.max(latest, step.number());
    Fatal fatal = bySteps.get(step.number());
    if (fatal == null
        || !Arrays.equals(fatal.step().payload(), step.payload())
        || !fatal.strikes(host)) {
      return Fate.RUNS;
    }
    long nowNs = context.simulator().nowNs();
    if (nowNs < context.durationNs()
        || lateStrikes.merge(host + " " + step.number(), 1, Integer::sum) <= STRIKES_NEEDED) {
      context.setbacks().add(nowNs + STRIKE_NS);
    }
    return fatal.fate();
  }

  /** True if the step is fatal, or if faults may have made it look so. */
  boolean mayBeSkipped(long step) {
    return bySteps.containsKey(step) || otherFaults.holds();
  }

  private void chooseCulprit(Step step) {
    List<Segment> segments = step.segments();
    List<Step> datagrams = step.parts();
    if (segments.size() > 1) {
      Segment culprit = segments.get(random.nextInt(segments.size()));
      culprits.add(later -> repeats(later, culprit));
    } else if (datagrams.size() > 1) {
      Step culprit = datagrams.get(random.nextInt(datagrams.size()));
      culprits.add(later -> Arrays.equals(later.payload(), culprit.payload()));
    }
  }

  private static boolean repeats(Step step, Segment original) {
    Segment alone = step.segment();
    return alone != null
        && alone.bytes().length > 0
        && alone.token() == original.token()
        && alone.offset() == original.offset();
  }

  private boolean isDue(Step step) {
    Segment segment = step.segment();
    return bySteps.size() < REQUESTS_MAX
        && context.simulator().nowNs() >= dueNs
        && step.kind() == Step.Kind.REQUEST
        && (segment == null || segment.bytes().length > 0);
  }

  /**
   * The operator reads the status now and then, and gives the command for which the members wait.
   */
  private void attend() {
    List<SimulatedInstance> running =
        context.fabric().members(serviceIndex).stream()
            .filter(SimulatedInstance::isRunning)
            .toList();
    if (running.stream().anyMatch(this::asksForSkip)) {
      running.forEach(SimulatedInstance::skip);
    }
    context.simulator().after(OPERATOR_NS, this::attend);
  }

  private boolean asksForSkip(SimulatedInstance member) {
    LogStatus status = member.logStatus();
    if (status == null || status.stance() == null || !status.stance().awaitsCommand()) {
      return false;
    }
    Fatal named = bySteps.get(status.haltStep());
    boolean hangs =
        member.hosts().stream().anyMatch(each -> each.state() == HostStatus.State.SILENT)
            && bySteps.tailMap(status.haltStep()).values().stream()
                .anyMatch(each -> each.fate() == Fate.HANGS);
    boolean isSureToBeFatal = hangs || (named != null && named.kind() == Kind.ALWAYS);
    return !Spared.SKIPS_OF_ANSWERED_REQUESTS.when(!isSureToBeFatal);
  }
}
