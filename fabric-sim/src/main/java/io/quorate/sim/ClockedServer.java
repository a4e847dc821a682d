package io.quorate.sim;

import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepTaker;
import io.quorate.hosts.step.SteppedServer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** A server under the log's clock. */
public final class ClockedServer implements SimulatedServer {

  /** Sees each step that the server runs, the start included. */
  @FunctionalInterface
  public interface Watcher {

    /**
     * Has the step run, and returns its reports.
     *
     * @param before the requests and ticks in the server's state
     */
    List<StepReport> run(Step step, long before, Supplier<List<StepReport>> runner);
  }

  /** What a server shares with each {@link #successor}: the service and its kept data. */
  @FunctionalInterface
  public interface Installation {

    /** Starts a process. Its step takers wait for a start, and share that process's state. */
    Supplier<StepTaker> launch();
  }

  private final Installation installation;
  private final Supplier<StepTaker> program;
  private final boolean hasImages;
  private final Function<Step, Fate> fates;
  private final LongPredicate getsTick;
  private final Watcher watcher;

  private StepTaker server;
  private Fate fate = Fate.RUNS;

  /**
   * The simulated server's state, represented as the list of all log entries that it has executed.
   * The list includes a START entry for the first start and for each restart from saved files.
   */
  private final List<Step> state = new ArrayList<>();

  /**
   * The simulated server's data files, represented as the log entries whose effects the files
   * contain.
   */
  private List<Step> files = List.of();

  /**
   * @param getsTick false for the time of a late timer, so that a run with periodic ones can end
   * @param hasImages true if a saved state holds the connections and timers too
   * @param fates says whether the server survives its next step
   */
  public ClockedServer(
      Installation installation,
      LongPredicate getsTick,
      boolean hasImages,
      Function<Step, Fate> fates,
      Watcher watcher) {
    this.hasImages = hasImages;
    this.fates = fates;
    this.installation = installation;
    this.program = installation.launch();
    this.server = program.get();
    this.getsTick = getsTick;
    this.watcher = watcher;
  }

  @Override
  public List<byte[]> received(int sourceIp, int sourcePort, byte[] payload) {
    List<byte[]> reports = Bundle.answer(payload, step -> withoutLateTimers(take(step)));
    // A server that fails takes the reports on the bundle's earlier steps with it.
    return fate == Fate.RUNS ? reports : List.of();
  }

  @Override
  public Fate fate() {
    return fate;
  }

  private List<StepReport> take(Step step) {
    fate = fate == Fate.RUNS && server.isNext(step) ? fates.apply(step) : fate;
    if (fate != Fate.RUNS) {
      return List.of();
    }
    if (!server.isNext(step) && !(step.kind() == Step.Kind.START && state.isEmpty())) {
      return server.take(step);
    }
    List<StepReport> reports = watcher.run(step, count(), () -> run(step));
    state.add(step);
    return reports;
  }

  /**
   * Executes one log entry on the simulated server. Before its first entry, a new server loads its
   * saved data files if they were saved at exactly that position in the log.
   */
  private List<StepReport> run(Step step) {
    if (!state.isEmpty() || files.isEmpty() || files.getLast().number() != step.number()) {
      return server.take(step);
    }
    RestartingTaker loader = replay(files);
    List<StepReport> reports = loader.take(step);
    server = loader.present();
    return reports;
  }

  private RestartingTaker replay(List<Step> steps) {
    RestartingTaker loader = new RestartingTaker(program);
    steps.forEach(loader::take);
    state.clear();
    state.addAll(steps);
    return loader;
  }

  /** Installs the data files that another server has saved. Call before this server starts. */
  void giveFiles(byte[] saved) {
    files = decode(saved);
  }

  private List<StepReport> withoutLateTimers(List<StepReport> reports) {
    List<StepReport> kept = new ArrayList<>(reports);
    kept.replaceAll(this::withoutLateTimer);
    return kept;
  }

  private StepReport withoutLateTimer(StepReport of) {
    long timerNs = getsTick.test(of.timerNs()) ? of.timerNs() : SteppedServer.NEVER;
    return new StepReport(of.state(), of.index(), of.signs(), of.number(), timerNs, of.datagram());
  }

  @Override
  public long count() {
    return state.size() < 2 ? 0 : state.getLast().number();
  }

  @Override
  public byte[] save() {
    List<byte[]> steps = state.stream().map(Step::encode).toList();
    ByteBuffer out =
        ByteBuffer.allocate(steps.stream().mapToInt(each -> Integer.BYTES + each.length).sum());
    steps.forEach(each -> out.putInt(each.length).put(each));
    return out.array();
  }

  /**
   * As with a real server, only one that has been started can be loaded. Without images, its last
   * report then knows nothing of the loaded timers.
   */
  @Override
  public boolean load(byte[] saved) {
    if (state.isEmpty()) {
      return false;
    }
    if (count() == 0 || files.isEmpty()) {
      StepTaker loader = replay(decode(saved)).present();
      server = hasImages ? loader : server;
    }
    return true;
  }

  private static List<Step> decode(byte[] saved) {
    List<Step> steps = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(saved); in.hasRemaining(); ) {
      byte[] bytes = new byte[in.getInt()];
      in.get(bytes);
      steps.add(Objects.requireNonNull(Step.decode(bytes)));
    }
    return steps;
  }

  @Override
  public SimulatedServer successor() {
    return new ClockedServer(installation, getsTick, hasImages, fates, watcher);
  }
}
