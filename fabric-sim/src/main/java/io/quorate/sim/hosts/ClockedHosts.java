package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.server.AnsweringProgram;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepTaker;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.sim.ClockedServer;
import io.quorate.sim.HostNode;
import io.quorate.sim.RestartingTaker;
import io.quorate.sim.SimulatedServer;
import io.quorate.sim.WallClocks;
import io.quorate.sim.invariant.ReportedStreams;
import io.quorate.sim.invariant.RightAnswers;
import io.quorate.sim.invariant.SameSteps;
import io.quorate.sim.real.RealCopies;
import io.quorate.sim.real.RepeatingHost;
import io.quorate.spi.StreamService;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The servers of one service that run under the log's clock, and the checks of their timers. */
public final class ClockedHosts {

  /** Timers get their ticks for so long after the healing. */
  private static final long LAST_TIMER_NS = 1_000_000_000;

  /** An idle fabric is watched for so long, and may add so many ticks. */
  public static final long IDLE_NS = 1_000_000_000;

  public static final int IDLE_TICKS_MAX = 2;
  private static final int STRAY_ONE_IN = 64;

  final RightAnswers answers;
  public final SameSteps steps;

  /** Null unless clients use TCP. */
  public final @Nullable StreamsRun streams;

  /** Null unless the server is a real one. */
  public final @Nullable RealCopies real;

  private final Surroundings context;
  private final Application application;
  private final Fabric fabric;
  private final Set<ServerHabit> habits;
  private final ViolationSink report;
  private final SeededRandom random;
  private final RefusedWrites refusals;
  private final boolean mayStray;
  private final int serviceIndex;

  /** Null unless some requests are fatal. */
  private final @Nullable FatalRequests fatal;

  /** By host and step, the checks that wait until the host's switch has accepted the step. */
  private final Map<String, Map<Long, Runnable>> unchecked = new TreeMap<>();

  private boolean hasStrayed;

  /** The latest timer that was to get a tick. */
  private long latestTimerNs;

  /** When a server last got a new step. */
  private long steppedNs;

  ClockedHosts(
      Surroundings context,
      Fabric fabric,
      int serviceIndex,
      RefusedWrites refusals,
      ViolationSink report) {
    this.refusals = refusals;
    this.context = context;
    this.application = context.application();
    this.fabric = fabric;
    this.habits = context.habits();
    this.report = report;
    this.random = new SeededRandom(context.seed()).split("stray");
    this.answers = new RightAnswers(fabric.service(), refusals::hasRefused, report);
    this.streams =
        application.hasStreams()
            ? new StreamsRun(context, fabric, serviceIndex, refusals::hasRefused, report)
            : null;
    this.real =
        application instanceof RealServer server
            ? new RealCopies(server, fabric, context::requestIn)
            : null;
    this.steps =
        new SameSteps(
            real == null ? javaCopy() : realCopy(real), answers, context.clocks(), report);
    this.serviceIndex = serviceIndex;
    this.fatal =
        habits.contains(ServerHabit.FATAL_REQUESTS)
            ? new FatalRequests(context, serviceIndex)
            : null;
    Maintenance.plan(context, fabric, serviceIndex);
    if (streams != null) {
      steps.onSkip(streams.checks::skipped);
    }
    this.mayStray =
        habits.contains(ServerHabit.STRAY)
            && fabric.service().agree() != 1
            && fabric.hosts().stream().filter(fabric::serves).count() > 2;
  }

  /** The single copy, which says what clients may get. */
  private Function<Step, List<StepReport>> javaCopy() {
    SteppedServer.Program program =
        streams == null
            ? program(service -> service, () -> false)
            : AnsweringProgram.of(
                streams.checks.watching(streams.server(service -> service, () -> false)),
                fabric.service().udpPort());
    RestartingTaker copy = new RestartingTaker(takers(program));
    return step -> {
      if (streams != null && step.kind() == Step.Kind.START) {
        streams.checks.starts();
      }
      return copy.take(step);
    };
  }

  private Function<Step, List<StepReport>> realCopy(RealCopies copies) {
    StepTaker copy = new RepeatingHost(copies).get();
    BiConsumer<Step, List<StepReport>> watcher =
        streams == null
            ? (_, reports) -> reports.forEach(this::noteDatagram)
            : new ReportedStreams(streams.checks, this::noteAnswer)::took;
    return step -> {
      List<StepReport> reports = copy.take(step);
      watcher.accept(step, reports);
      return reports;
    };
  }

  private void noteDatagram(StepReport of) {
    StepReport.Datagram sent = of.datagram();
    for (HostNode each : context.fabric().hosts().values()) {
      if (sent != null && each.ipv4() == sent.address()) {
        noteAnswer(each.requestAt(sent.port()));
      }
    }
  }

  /**
   * The checker tries the order of the answers first, which spares a user's model a long search.
   */
  private void noteAnswer(String request) {
    if (application instanceof RealServer server && server.decoder() != null) {
      context.answering(serviceIndex, request);
    }
  }

  private static Supplier<StepTaker> takers(SteppedServer.Program program) {
    return () -> new SteppedServer(program);
  }

  /**
   * A new server of a host.
   *
   * @param ofHost adds the habits that depend on the host
   * @param areInStep tells whether all hosts count, so that they must outvote a stray one
   */
  ClockedServer start(String host, UnaryOperator<UdpService> ofHost, BooleanSupplier areInStep) {
    BooleanSupplier strays =
        () -> {
          boolean does =
              mayStray
                  && !hasStrayed
                  && random.nextInt(STRAY_ONE_IN) == 0
                  && areInStep.getAsBoolean();
          hasStrayed |= does;

          return does;
        };
    return new ClockedServer(
        installation(host, ofHost, strays),
        this::getsTick,
        habits.contains(ServerHabit.IMAGES),
        step -> fatal == null ? SimulatedServer.Fate.RUNS : fatal.fateOf(host, step),
        (step, before, runner) ->
            fatal == null || step.kind() == Step.Kind.START
                ? run(host, step, before, runner)
                : runUnchecked(host, step, before, runner.get()));
  }

  private ClockedServer.Installation installation(
      String host, UnaryOperator<UdpService> ofHost, BooleanSupplier strays) {
    if (real == null && streams != null) {
      StreamService kept = streams.server(service -> refusals.started(host, service), strays);
      return () -> takers(AnsweringProgram.of(kept, fabric.service().udpPort()));
    }
    Supplier<StepTaker> kept =
        real == null
            ? takers(program(service -> ofHost.apply(refusals.started(host, service)), strays))
            : new RepeatingHost(real);
    return () -> kept;
  }

  /**
   * A server may run a step that is then skipped, so only a step that its switch accepts counts.
   */
  private List<StepReport> runUnchecked(
      String host, Step step, long before, List<StepReport> reports) {
    if (unchecked.isEmpty()) {
      context.fabric().members(serviceIndex).forEach(each -> each.reportStepsTo(this::accepted));
    }
    unchecked
        .computeIfAbsent(host, _ -> new TreeMap<>())
        .put(step.number(), () -> run(host, step, before, () -> reports));
    return reports;
  }

  private void accepted(Host host, long step) {
    if (steps.isRuledOut(step) && !Objects.requireNonNull(fatal).mayBeSkipped(step)) {
      report.violation(
          Invariant.NOTHING_LOST
              .broken("step " + step + " is skipped, but harms no server")
              .at(host.name()));
    }
    Runnable check = unchecked.computeIfAbsent(host.name(), _ -> new TreeMap<>()).get(step);
    Objects.requireNonNull(check, "a switch accepts a step that its host has not run").run();
  }

  /** The clients of the other built-in protocols would take further datagrams for answers. */
  private SteppedServer.Program program(UnaryOperator<UdpService> ofHost, BooleanSupplier strays) {
    int port = fabric.service().udpPort();
    if (!(application instanceof Protocol)) {
      return AnsweringProgram.of(application, port);
    }
    UdpService service = ofHost.apply(new ServiceWithHabits(application.service(), habits));
    SteppedServer.Program answering = new AnsweringProgram(service, port);
    return application == Protocol.KEY_VALUE ? new ProgramWithTimers(answering, strays) : answering;
  }

  private List<StepReport> run(
      String host, Step step, long before, Supplier<List<StepReport>> runner) {
    try {
      long known = steps.count();
      if (streams != null && step.number() > known) {
        streams.checks.next(step);
      }
      List<StepReport> expected = steps.check(host, step, before);
      steppedNs = steps.count() > known ? context.simulator().nowNs() : steppedNs;
      List<StepReport> reports = runner.get();
      // A server with kept files is meant to differ. Its clients' bytes are still checked.
      boolean mayDiffer =
          hasStrayed || habits.contains(ServerHabit.KEPT_FILES) || refusals.mayDiffer(host);
      boolean isCompared = streams == null ? !(application instanceof Protocol) : !mayDiffer;
      if (isCompared && real == null && !expected.isEmpty()) {
        EqualAnswers.compare(host, step, expected, reports, report);
      }
      return reports;
    } catch (ServiceFailure e) {
      throw new BrokenRule(EqualAnswers.about(step, e.breach().at(host)));
    }
  }

  boolean hasStrayed() {
    return hasStrayed;
  }

  /** True if the service has a timer for which it is to get a tick. */
  public boolean hasTimer() {
    return getsTick(steps.timerNs());
  }

  private boolean getsTick(long timerNs) {
    boolean gets = timerNs <= lastTimerNs(context.loadEndNs());
    latestTimerNs = Math.max(latestTimerNs, gets ? timerNs : 0);
    return gets;
  }

  /** True if the timers so far would have got their ticks in a run of this shorter duration too. */
  public boolean fitsInto(long durationNs) {
    return latestTimerNs <= lastTimerNs(durationNs);
  }

  private static long lastTimerNs(long durationNs) {
    return WallClocks.START_NS + durationNs + LAST_TIMER_NS;
  }

  /**
   * A timer that is due by all clocks must fire within a reply timeout until the first fault, and
   * within the liveness bound after the healing.
   */
  public void checkTimer(boolean isHealed) {
    long nowNs = context.simulator().nowNs();
    boolean isCalm = context.isUndisturbed() && !habits.contains(ServerHabit.SLOW_LOOKS);
    if (!hasTimer() || !(isCalm || isHealed)) {
      return;
    }
    long quietNs =
        nowNs
            - (isCalm
                ? steppedNs
                : Math.max(steppedNs, context.setbacks().after(context.drainingSinceNs())));
    long lateNs = Math.min(quietNs, context.clocks().earliestNs() - steps.timerNs());
    long boundNs = isCalm ? ServiceHosts.patienceNs(fabric.group()) : context.patienceNs();
    if (lateNs > boundNs) {
      report.violation(
          Invariant.TIMERS_FIRE.broken(
              "the timer after step %s has been due for more than %s ms, and no server has a tick"
                  .formatted(steps.count(), boundNs / 1_000_000)));
    }
  }

  /**
   * Checks that the log stops growing while no client sends requests. {@code added} is the number
   * of ticks (log entries that only advance the time) in the idle period that fired no server
   * timer.
   */
  public void checkIdle(long added) {
    if (added > IDLE_TICKS_MAX) {
      report.violation(
          Invariant.IDLE_LOG.broken(
              "the servers got %s ticks that fired no timer, in %s ms without clients"
                  .formatted(added, IDLE_NS / 1_000_000)));
    }
    if (context.isUndisturbed()
        && RetryIds.of(application) == null
        && habits.stream()
            .allMatch(each -> each == ServerHabit.STRAY || !each.breaksConditions())) {
      answers.demandAll();
    }
  }
}
