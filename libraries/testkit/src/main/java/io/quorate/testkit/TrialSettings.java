package io.quorate.testkit;

import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Scenario;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The settings that every kind of trial has: its model, runs and faults, and what becomes of a
 * failed run.
 *
 * @param <T> the kind of trial, which each setter returns
 */
public abstract sealed class TrialSettings<T extends TrialSettings<T>> permits Trial, NodeTrial {

  static final int RUNS = 100;

  final TrialNames names = new TrialNames();
  @Nullable String givenName;

  /** The given or default name; set when the trial is checked. */
  String name = "";

  int runs = RUNS;
  long firstSeed = 1;
  @Nullable ServiceModel<?> model;

  /** Empty if the clients generate their requests. */
  List<String> givenRequests = List.of();

  boolean asksKnossos;
  boolean faults = true;
  @Nullable Path schedule;
  Duration longestRun = Duration.ofSeconds(4);
  boolean isLongestRunGiven;

  int jobs = Math.min(Runtime.getRuntime().availableProcessors(), Soak.JOBS_MAX);

  /** Null for the default limits. */
  @Nullable Duration shrinking;

  Path directory = Path.of("runs");

  TrialSettings() {}

  abstract T self();

  /** What is tested where, to tell this trial's saved runs from another's. */
  abstract String subject();

  /** True if neither the test nor its service says what the clients send. */
  boolean sendsDefaultRequests() {
    return false;
  }

  /** The scenario without faults, and without the random settings that can lose a request. */
  Scenario calm(Scenario drawn) {
    return drawn.with(Disturbances.asIn(drawn.faults(), FaultSchedule.NONE));
  }

  String faultSource() {
    return !faults ? "no faults" : schedule == null ? "random faults" : "" + schedule.getFileName();
  }

  /** A lambda's class has another name in each process, so its host class stands for it. */
  static String className(Object instance) {
    return instance.getClass().getName().replaceFirst("\\$\\$Lambda.*", "");
  }

  /**
   * Sets the specification as a pure function.
   *
   * @param initial the state before any request
   * @param next maps a state and a request to the next state and the expected reply
   */
  public <S> T model(S initial, BiFunction<? super S, String, Step<S>> next) {
    return model(new FunctionModel<>(initial, next));
  }

  /**
   * Sets the specification. The default is a single copy of your code, which shows whether the
   * replicas behave as one but not whether that code is correct.
   */
  public T model(ServiceModel<?> specification) {
    model = specification;
    return self();
  }

  /**
   * Sets the number of runs, each with its own seed; the default is {@value #RUNS}, and twice that
   * for {@link Trial#protocol}.
   */
  public T runs(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("a trial needs at least 1 run, not " + count);
    }
    runs = count;
    return self();
  }

  /**
   * Sets how many runs are made at a time; the default is one for each processor. Choose 1 if your
   * code cannot run on several threads, or if your tests already run in parallel. The reported
   * failure is the same for any number.
   */
  public T jobs(int count) {
    if (count < 1 || count > Soak.JOBS_MAX) {
      throw new IllegalArgumentException(
          "a trial has 1 to %s jobs, not %s".formatted(Soak.JOBS_MAX, count));
    }
    jobs = count;
    return self();
  }

  /** Sets the first of the runs' consecutive seeds; the default is 1. */
  public T seed(long first) {
    firstSeed = first;
    return self();
  }

  /**
   * Asks Knossos for a second opinion on every run, with the trial's model. Knossos and Clojure
   * must be on the class path. If Knossos disagrees, {@code check} throws an {@link
   * IllegalStateException}. If Knossos has no verdict on a run, the trial is inconclusive.
   */
  public T withKnossos() {
    asksKnossos = true;
    return self();
  }

  /** Disables fault injection. A run of nodes still ends with a restart from snapshots. */
  public T withoutFaults() {
    faults = false;
    return self();
  }

  /**
   * Uses one fault schedule in every run instead of random faults. All runs then last for {@link
   * #longestRun}, or longer if a fault's fixed time comes later. The trial is inconclusive unless
   * some run has every fault.
   *
   * @param file a fault file ({@code docs/files/fault-file.md}); it calls nodes S1, S2 and so on
   */
  public T faults(Path file) {
    schedule = file;
    faults = true;
    return self();
  }

  /**
   * Limits the virtual time of a run's faults; most runs are shorter. The default is 4 seconds, or
   * for faults aimed at a protocol 30 of its election timeouts, if that is longer.
   */
  public T longestRun(Duration time) {
    if (time.toMillis() < 1) {
      throw new IllegalArgumentException("a run lasts at least 1 ms, not " + time);
    }
    longestRun = time;
    isLongestRunGiven = true;
    return self();
  }

  /**
   * Limits the real time for shrinking a failed run; zero turns shrinking off. The default is two
   * minutes or 5,000 runs. A search that the time does not end has the same result on every
   * machine.
   */
  public T shrinking(Duration time) {
    shrinking = time;
    return self();
  }

  /**
   * Sets the name under which failed runs are saved; the default is the class and method of the
   * test that checks the trial, with a number from the test's second trial on.
   */
  public T named(String newName) {
    givenName = newName;
    return self();
  }

  /** Sets the directory for failed runs; the default is {@code runs}. */
  public T keptIn(Path newDirectory) {
    directory = newDirectory;
    return self();
  }
}
