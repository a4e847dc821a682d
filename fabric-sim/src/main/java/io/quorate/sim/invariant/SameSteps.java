package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.HostAgreement;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.log.Ruling;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import io.quorate.sim.WallClocks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All servers under the log's clock get the same steps: the ordered requests, with ticks between
 * them, at times that some clock has shown and that never run back. The first server to get a step
 * defines it, and a single copy of the service then says what clients may get.
 */
public final class SameSteps implements HostAgreement.Listener {

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Ordered(long number, long session, byte[] payload) {

    boolean isJoined() {
      return !Joined.decode(payload).isEmpty() || JoinedDatagrams.decode(payload) != null;
    }

    boolean isSkippedBy(Ruling ruling) {
      return ruling.skips(number, payload, isJoined());
    }
  }

  private record First(String host, Step step, List<StepReport> reports) {}

  private final Function<Step, List<StepReport>> reference;
  private final RightAnswers answers;
  private final WallClocks clocks;
  private final ViolationSink report;

  /** By their numbers; the first is the start. */
  private final List<First> steps = new ArrayList<>();

  /** The requests that no server has got yet. */
  private final ArrayDeque<Ordered> waiting = new ArrayDeque<>();

  /** By step, the first ruling. */
  private final Map<Long, Ruling> rulings = new TreeMap<>();

  /** The random seeds that the servers were given at their restarts from saved files. */
  private final List<Step.Seed> restartSeeds = new ArrayList<>();

  private final Map<Long, Long> amendedNs = new TreeMap<>();

  private long restarts;
  private LongConsumer skips = _ -> {};
  private long ordered;
  private long idleTicks;
  private long joinedSteps;

  public SameSteps(
      Function<Step, List<StepReport>> reference,
      RightAnswers answers,
      WallClocks clocks,
      ViolationSink report) {
    this.reference = reference;
    this.answers = answers;
    this.clocks = clocks;
    this.report = report;
  }

  @Override
  public void request(long session, byte[] payload) {
    waiting.add(new Ordered(++ordered, session, payload));
  }

  @Override
  public void tick() {
    ordered++;
  }

  /** Sets who is told the session of each request that is ruled out. */
  public void onSkip(LongConsumer receiver) {
    skips = receiver;
  }

  @Override
  public void ruled(Ruling ruling) {
    if (rulings.putIfAbsent(ruling.step(), ruling) != null || !ruling.isSkip()) {
      return;
    }
    if (ruling.step() <= count()) {
      First first = steps.get((int) ruling.step());
      report.violation(
          Invariant.FINISHED_STEPS_STAY
              .broken(
                  "the log skips what %s has finished %s"
                      .formatted(first.host(), text(first.step())))
              .at(first.host()));
    }
    waiting.stream()
        .filter(each -> each.isSkippedBy(ruling) && !each.isJoined())
        .forEach(each -> skips.accept(each.session()));
  }

  @Override
  public void restart(Step.Seed seed, boolean hasEnded) {
    restartSeeds.add(seed);
    if (!hasEnded) {
      return;
    }
    restarts++;
    if (!waiting.isEmpty()) {
      report.violation(
          Invariant.NOTHING_LOST.broken(
              "the servers restart from files that lack step " + waiting.element().number()));
    }
    Step start = steps.getFirst().step();
    var _ =
        reference.apply(
            Step.start(
                start.host(),
                count(),
                amendedNs.getOrDefault(seed.low(), steps.getLast().step().timeNs()),
                seed,
                start.port(),
                start.revision()));
  }

  @Override
  public void amended(RestartMark.Amendment terms) {
    restartSeeds.add(terms.seed());
    amendedNs.put(terms.seed().low(), terms.timeNs());
  }

  public long restarts() {
    return restarts;
  }

  /** True if the log has found this very step fatal. */
  public boolean isRuledOut(long step) {
    Ruling ruling = rulings.get(step);
    return ruling != null && ruling.isSkip();
  }

  public long skipped() {
    return rulings.values().stream().filter(Ruling::dropsRequest).count();
  }

  @Override
  public void retry(long session, int index) {
    answers.retry(session, index);
  }

  @Override
  public boolean needsSeed() {
    return true;
  }

  /**
   * A host's server is about to run a step. Returns the reports of the single copy; none if the
   * step is wrong, or starts a server that is to be loaded.
   *
   * @param before the requests and ticks in the server's state
   */
  public List<StepReport> check(String host, Step step, long before) {
    long number = step.number();
    boolean isStart = step.kind() == Step.Kind.START;
    if (number > steps.size() || (isStart ? number > count() : number != before + 1)) {
      return wrong(host, step, "has had " + before + " steps, and gets step " + number);
    }
    if (number == steps.size()) {
      return define(host, step);
    }
    First first = steps.get((int) number);
    boolean isSame =
        (step.timeNs() == first.step().timeNs()
                || (isStart && step.timeNs() == amendedNs.getOrDefault(step.seed().low(), 0L)))
            && (step.seed().equals(first.step().seed())
                || (isStart && restartSeeds.contains(step.seed())))
            && (isStart || isSameRequest(step, first.step()));
    if (!isSame) {
      return wrong(
          host,
          step,
          "gets %s, but %s got %s".formatted(text(step), first.host(), text(first.step())));
    }
    return isStart && number > 0 ? List.of() : first.reports();
  }

  private static boolean isSameRequest(Step one, Step other) {
    return one.kind() == other.kind()
        && session(one) == session(other)
        && one.port() == other.port()
        && Arrays.equals(one.payload(), other.payload());
  }

  private List<StepReport> define(String host, Step step) {
    long leastNs =
        steps.isEmpty() ? WallClocks.START_NS - clocks.skewNs() : steps.getLast().step().timeNs();
    if (step.timeNs() < leastNs || step.timeNs() > clocks.latestNs()) {
      report.violation(
          Invariant.TIME_RUNS_FORWARD
              .broken(
                  "%s gets %s, but the time is between %s and %s ns"
                      .formatted(
                          host, text(step), sinceStart(leastNs), sinceStart(clocks.latestNs())))
              .at(host));
    }
    boolean isRequest = step.kind() == Step.Kind.REQUEST;
    Ordered due = waiting.peek();
    boolean isSkipped =
        due != null
            && due.number() == step.number()
            && rulings.values().stream().anyMatch(due::isSkippedBy);
    Ordered next = isRequest || isSkipped ? waiting.poll() : null;
    if (isRequest
        && (next == null
            || next.session() != session(step)
            || !Arrays.equals(isSkipped ? closing(next) : next.payload(), step.payload()))) {
      return wrong(host, step, "gets " + text(step) + ", which is not the log's next request");
    }
    idleTicks += step.kind() == Step.Kind.TICK && step.timeNs() < timerNs() ? 1 : 0;
    joinedSteps += step.hasJoinedDatagrams() ? 1 : 0;
    List<StepReport> reports = reference.apply(step);
    steps.add(new First(host, step, reports));
    answers.sent(reports, next != null);
    return reports;
  }

  /** What ends the connection of a skipped request; null for a datagram, which becomes a tick. */
  private static byte @Nullable [] closing(Ordered skipped) {
    Segment segment = Segment.decode(skipped.payload());
    return segment == null ? null : segment.asClose().encode();
  }

  private List<StepReport> wrong(String host, Step step, String what) {
    Breach breach = Invariant.SAME_PACKETS_IN_THE_SAME_ORDER.broken(host + " " + what).at(host);
    step.parts()
        .forEach(each -> breach.aboutRequest(DuplicateRequestCache.request(each.payload())));
    report.violation(breach);
    return List.of();
  }

  private static long session(Step step) {
    return SessionId.ofPacket(step.client(), step.clientPort());
  }

  private static String text(Step step) {
    String what =
        switch (step.kind()) {
          case START -> "a start";
          case TICK -> "a tick";
          case REQUEST ->
              step.parts().stream()
                  .map(each -> "'" + HostAgreement.text(each.payload()) + "'")
                  .collect(Collectors.joining(" + "));
        };
    return String.format(
        Locale.ROOT,
        "as step %s %s at %s ns with the seed %x",
        step.number(),
        what,
        sinceStart(step.timeNs()),
        step.seed().low());
  }

  private static long sinceStart(long timeNs) {
    return timeNs - WallClocks.START_NS;
  }

  /** The requests and ticks that some server has got. */
  public long count() {
    return Math.max(0, steps.size() - 1);
  }

  /** True if some server has got every request. */
  public boolean hasAllRequests() {
    return waiting.isEmpty();
  }

  /** The single copy's next timer. */
  public long timerNs() {
    return steps.isEmpty() ? SteppedServer.NEVER : steps.getLast().reports().getLast().timerNs();
  }

  /** The steps with the datagrams of several clients. */
  public long joinedSteps() {
    return joinedSteps;
  }

  /** The ticks that have fired no timer. */
  public long idleTicks() {
    return idleTicks;
  }
}
