package io.quorate.ovs.run;

import static io.quorate.fabric.report.Line.counted;

import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.client.ClientCounts;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.report.RunLines;
import io.quorate.ovs.host.ClientStatus;
import io.quorate.ovs.topology.SlowWait;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs a scenario's clients in the simulator's two phases: load with faults, then healing, after
 * which every request must be answered and every replica and host must catch up.
 */
public final class LiveLoad {
  private static final long LOOK_MS = 20;

  /** Polls between two status requests to the clients, which slow them down. */
  private static final int LOOKS_BETWEEN = 5;

  /** Polls between two checks for remaining service hosts. */
  private static final int LOOKS_AT_HOSTS = 50;

  private static final long TIMEOUT_NS = 20_000_000_000L;

  private static final long OBSTRUCTED_NS = 2_000_000_000L;

  /** The client hosts of a run. */
  public interface Clients extends AutoCloseable {
    /** Sends a command and returns the status of each client host. */
    List<ClientStatus> all(String command);

    @Override
    void close();
  }

  private final LiveScenario scenario;
  private final FaultPlayer player;
  private final LiveOperators operators;
  private final GroupProgress progress;
  private final Map<String, Long> repeatedBefore;
  private final Supplier<String> obstacle;
  private final List<String> problems = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();
  private List<ClientStatus> answers = List.of();
  private long healedNs;
  private long drainedNs;
  private long endedNs;
  private int looks;

  /**
   * Prepares the load.
   *
   * @param obstacle describes a fault that the run cannot heal; empty while there is none
   */
  public LiveLoad(
      LiveScenario scenario,
      FaultPlayer player,
      LiveOperators operators,
      GroupProgress progress,
      Supplier<String> obstacle) {
    this.scenario = scenario;
    this.player = player;
    this.operators = operators;
    this.progress = progress;
    this.repeatedBefore = progress.repeated();
    this.obstacle = obstacle;
  }

  /**
   * Runs both phases.
   *
   * @param idle the clients, which are closed when they have finished
   * @param begin called when the clients are ready; returns the time from which the run counts
   * @param interrupted true ends the load phase early
   * @param recovery waits for what the network itself needs after its faults have ended
   */
  public void run(
      Clients idle, LongSupplier begin, BooleanSupplier interrupted, Runnable recovery) {
    BooleanSupplier cancelled = () -> interrupted.getAsBoolean() || progress.failure().isPresent();
    try (Clients clients = idle) {
      long originNs = begin.getAsLong();
      var _ = clients.all("start");
      player.play(
          scenario.faults(),
          originNs,
          scenario.durationNs(),
          healed -> isOver(clients, healed),
          cancelled);
      healedNs = cancelled.getAsBoolean() ? System.nanoTime() : originNs + scenario.durationNs();
      var _ = clients.all("drain");
      recovery.run();
      try (var _ = SlowWait.of("the answers to the open requests")) {
        drainedNs = drain(clients);
      }
      endedNs = System.nanoTime();
      answers = clients.all("finish");
    }
    try (var _ = SlowWait.of("the members to catch up")) {
      awaitCaughtUp();
    }
    awaitHosts();
    progress.failure().ifPresent(problems::add);
  }

  /** True if the clients have finished, or no service host is left. */
  private boolean isOver(Clients clients, boolean healed) {
    operators.goOn();
    if (!healed || !operators.pending().isEmpty() || scenario.workload().requests() == 0) {
      return false;
    }
    looks++;
    return (looks % LOOKS_BETWEEN == 0
            && clients.all("status").stream().allMatch(ClientStatus::done))
        || (looks % LOOKS_AT_HOSTS == 0 && progress.isNobodyLeft());
  }

  /**
   * Waits for all answers and membership changes; returns the time of the last answer, or 0 if a
   * request stays unanswered or an obstacle ends the wait.
   */
  private long drain(Clients clients) {
    long until = System.nanoTime() + TIMEOUT_NS + scenario.patienceNs();
    long answeredNs = 0;
    long pendingBefore = Long.MAX_VALUE;
    while (true) {
      List<ClientStatus> status = clients.all("status");
      long pendingNow = status.stream().mapToLong(ClientStatus::pending).sum();
      // The backlog of an offered rate may take any time, as long as it shrinks.
      if (scenario.workload().isOpenLoop() && pendingNow < pendingBefore) {
        until = System.nanoTime() + TIMEOUT_NS + scenario.patienceNs();
      }
      pendingBefore = pendingNow;
      if (answeredNs == 0 && pendingNow == 0) {
        answeredNs = System.nanoTime();
      }
      if (answeredNs > 0 && operators.pending().isEmpty()) {
        return answeredNs;
      }
      if (isObstructed("whether every request is answered")) {
        return 0;
      }
      boolean nobodyLeft =
          answeredNs == 0 && looks++ % LOOKS_AT_HOSTS == 0 && progress.isNobodyLeft();
      if (nobodyLeft) {
        problems.add("all hosts of a service were given up, so none can answer");
      }
      if (nobodyLeft || System.nanoTime() > until) {
        status.stream()
            .flatMap(each -> each.pendingRequests().stream())
            .forEach(pending -> problems.add("not answered after healing: " + pending));
        operators
            .pending()
            .forEach(change -> problems.add("not settled after healing: reconfigure " + change));
        return answeredNs;
      }
      operators.goOn();
      Wait.sleep(LOOK_MS);
    }
  }

  private void awaitCaughtUp() {
    long until = System.nanoTime() + TIMEOUT_NS;
    while (!progress.haveCaughtUp()) {
      if (isObstructed("whether all members catch up")) {
        return;
      }
      if (System.nanoTime() > until) {
        problems.add("replicas have not caught up; their next slots: " + progress.positions());
        return;
      }
      operators.goOn();
      Wait.sleep(LOOK_MS);
    }
    operators.goOn(); // Publishes the last step of a membership change.
  }

  private void awaitHosts() {
    String why = obstacle();
    List<String> lagging =
        progress.awaitHosts(Duration.ofNanos(why.isEmpty() ? TIMEOUT_NS : OBSTRUCTED_NS));
    if (why.isEmpty()) {
      lagging.forEach(each -> problems.add("not in step after healing: " + each));
    } else if (!lagging.isEmpty()) {
      unchecked.add("whether all hosts catch up: " + why);
    }
  }

  /** Besides what the caller knows of, an unreplicated service does not survive a restart. */
  private String obstacle() {
    if (progress.failure().isPresent()) {
      return "your code has failed";
    }
    Fabric fabric = scenario.fabric();
    boolean isLost =
        !fabric.baseline().isReplicated()
            && player.begun().stream()
                .map(TimedFault::fault)
                .filter(FaultEffect.LOSES_MEMORY::isOf)
                .anyMatch(fault ->
                    fabric.services().stream()
                        .anyMatch(each -> each.group().leader().equals(fault.target())));
    return isLost ? "the only copy has lost its state" : obstacle.get();
  }

  /** Under an obstacle, waits only briefly and then notes the question as unchecked. */
  private boolean isObstructed(String question) {
    String why = obstacle();
    boolean obstructed = !why.isEmpty() && System.nanoTime() - healedNs > OBSTRUCTED_NS;
    if (obstructed) {
      unchecked.add(question + ": " + why);
    }
    return obstructed;
  }

  /** What the clients among these hosts recorded of a service. */
  public static List<History> histories(List<Host> hosts, Path directory, int serviceIndex) {
    return MergedHistory.read(
        hosts.stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(host -> directory.resolve(host.name() + "-" + serviceIndex + ".jsonl"))
            .toList());
  }

  /** When the clients were to stop sending. */
  long healedNs() {
    return healedNs;
  }

  /** When the run stopped waiting for answers. */
  long endedNs() {
    return endedNs;
  }

  public List<String> problems() {
    return problems;
  }

  public List<BrokenConnection> breaks() {
    return answers.stream().flatMap(each -> each.breaks().stream()).toList();
  }

  public List<String> unchecked() {
    return unchecked;
  }

  /** The texts of the report's lines about the load, by label. */
  public Map<String, String> figures() {
    ClientCounts counts = counts();
    String spare =
        counts.repeatedAnswers() == 0 ? "" : ", " + counts.repeatedAnswers() + " spare replies";
    String losses =
        scenario.application().hasStreams()
            ? counted(breaks().size(), "broken connection")
            : counts.retries() + " retries";
    Map<String, String> figures = new LinkedHashMap<>();
    Line operations =
        RunLines.operations(
            counts.requests(),
            counts.answered(),
            counts.expired() + counts.givenUp(),
            ", " + losses + spare);
    figures.put(operations.label(), operations.texts().getFirst());
    figures.put(Label.SLOTS.word(), progress.positions());
    figures.put(Label.FAST_PATH.word(), progress.fastPath());
    if (!operators.summary().isEmpty()) {
      figures.put(Label.CHANGES.word(), operators.summary());
    }
    figures.put(Label.FAULTS.word(), player.injected() + "");
    figures.putAll(player.figures(scenario.fabric()));
    Line leftOut =
        RunLines.leftOut(
            RunLines.requests(scenario.workload(), scenario.fabric(), answers.size()),
            counts.requests(),
            scenario.faults().faults().size(),
            player.injected());
    leftOut.texts().forEach(text -> figures.put(leftOut.label(), text));
    if (drainedNs != 0) {
      double healing = Math.max(0, drainedNs - healedNs) / 1e9;
      figures.put(
          Label.HEALING.word(), String.format(Locale.ROOT, "all answered after %.2f s", healing));
    }
    return figures;
  }

  /** Adds the frames that only the clients themselves have counted. */
  public void addLostFrames(LostFrames lost) {
    for (ClientStatus each : answers) {
      lost.add(
          LostFrames.Cause.HOST_QUEUE,
          "clients",
          each.unsent() + Objects.requireNonNullElse(each.unread(), 0L));
    }
  }

  /** The messages that members have repeated during this load. */
  long repeated() {
    return progress.repeated().entrySet().stream()
        .mapToLong(
            each -> Math.max(0, each.getValue() - repeatedBefore.getOrDefault(each.getKey(), 0L)))
        .sum();
  }

  ClientCounts counts() {
    return answers.stream().map(ClientStatus::counts).reduce(ClientCounts.NONE, ClientCounts::plus);
  }
}
