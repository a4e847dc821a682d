package io.quorate.fabric.sim;

import io.quorate.fabric.Host;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.hosts.HostFiles;
import io.quorate.fabric.hosts.HostKeeper;
import io.quorate.fabric.hosts.HostSetup;
import io.quorate.fabric.hosts.MemoryFiles;
import io.quorate.fabric.hosts.RequestId;
import io.quorate.fabric.hosts.Revision;
import io.quorate.fabric.hosts.Step;
import io.quorate.fabric.hosts.Upkeep;
import io.quorate.fabric.random.SeededRandom;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks at, restarts, saves and loads the simulated servers of one switch. */
public final class SimulatedKeeper implements HostKeeper {

  private static final long LOOK_NS = 100_000;
  private static final long COMMAND_NS = 3_000_000;

  /** With slow looks, each switch takes about one of these times for them. */
  private static final List<Long> SLOW_LOOKS_NS = List.of(2_000_000L, 20_000_000L, 120_000_000L);

  private static final String STOPPED = "its server does not run";

  /**
   * What a live fabric takes as options (see {@link HostSetup}), and how its servers are.
   *
   * @param clocks null unless the servers run under the log's clock
   */
  public record Settings(
      long logBytes,
      @Nullable RequestId requestId,
      Set<ServerHabit> habits,
      @Nullable WallClocks clocks,
      boolean hasStreams) {
    static final Settings DEFAULT =
        new Settings(HostSetup.LOG_BYTES_DEFAULT, null, Collections.emptySet(), null, false);
  }

  private final Simulator simulator;
  private final Set<ServerHabit> habits;
  private final SeededRandom random;
  private final long slowLookNs;
  private final Function<Host, @Nullable ServedPort> servers;
  private final Runnable answered;
  private final HostFiles files = new MemoryFiles();

  private SimulatedKeeper(
      Simulator simulator,
      Set<ServerHabit> habits,
      SeededRandom random,
      Function<Host, @Nullable ServedPort> servers,
      Runnable answered) {
    this.habits = habits;
    this.random = random;
    this.slowLookNs = SLOW_LOOKS_NS.get(random.nextInt(SLOW_LOOKS_NS.size()));
    this.simulator = simulator;
    this.servers = servers;
    this.answered = answered;
  }

  /** A switch's empty files, and a keeper which runs {@code answered} after each callback. */
  static HostSetup setup(
      Simulator simulator,
      Settings settings,
      SeededRandom random,
      Function<Host, @Nullable ServedPort> servers,
      Runnable answered) {
    SimulatedKeeper keeper =
        new SimulatedKeeper(simulator, settings.habits(), random, servers, answered);
    WallClocks clocks = settings.clocks();
    SeededRandom own = random.split("clock");
    HostSetup.Deterministic sources =
        clocks == null
            ? null
            : new HostSetup.Deterministic(
                clocks.draw(own),
                () -> new Step.Seed(own.nextLong(), own.nextLong()),
                settings.hasStreams(),
                Revision.NEWEST);
    return new HostSetup(
        settings.logBytes(),
        settings.requestId(),
        null,
        keeper.files,
        keeper,
        sources,
        Upkeep.DEFAULT);
  }

  private <T> void answer(long delayNs, Consumer<T> callback, Supplier<T> result) {
    simulator.after(
        delayNs,
        () -> {
          callback.accept(result.get());
          answered.run();
        });
  }

  @Override
  public void look(Host host, Consumer<Look> seen) {
    ServedPort server = servers.apply(host);
    Supplier<Look> look = () -> server == null ? Look.NONE : server.look();
    if (!habits.contains(ServerHabit.SLOW_LOOKS)) {
      answer(LOOK_NS, seen, look);
      return;
    }
    // What a slow look has seen may be old by the time of its answer.
    long tookNs = slowLookNs - random.nextLong(slowLookNs / 10);
    long takenNs = random.nextLong(tookNs);
    simulator.after(
        takenNs,
        () -> {
          Look taken = look.get();
          answer(tookNs - takenNs, seen, () -> taken);
        });
  }

  @Override
  public boolean canRestart() {
    return !habits.contains(ServerHabit.OWN);
  }

  @Override
  public void restart(Host host, Consumer<String> done) {
    assert canRestart() : "the switch restarts a server that is the user's";
    ServedPort server = servers.apply(host);
    answer(COMMAND_NS, done, () -> server != null && server.restartWithSocket() ? "" : STOPPED);
  }

  @Override
  public boolean canSave() {
    return !habits.contains(ServerHabit.UNSAVED);
  }

  @Override
  public void save(Host host, String file, Consumer<String> done) {
    command(
        host,
        done,
        server -> {
          files.delete(file);
          files.append(file, server.server().save());
          return true;
        });
  }

  @Override
  public void load(Host host, String file, Consumer<String> done) {
    command(host, done, server -> server.load(files.read(file, 0, Integer.MAX_VALUE)));
  }

  private void command(Host host, Consumer<String> done, Predicate<ServedPort> action) {
    assert canSave() : "the switch saves or loads a server, and has no command for that";
    ServedPort server = servers.apply(host);
    answer(
        COMMAND_NS,
        done,
        () -> server != null && server.isRunning() && action.test(server) ? "" : STOPPED);
  }
}
