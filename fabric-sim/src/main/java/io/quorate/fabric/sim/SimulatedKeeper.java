package io.quorate.fabric.sim;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.HostFiles;
import io.quorate.fabric.hosts.HostKeeper;
import io.quorate.fabric.hosts.HostSetup;
import io.quorate.fabric.hosts.MemoryFiles;
import io.quorate.fabric.hosts.RequestId;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks at, restarts, saves and loads the simulated servers of one switch. */
public final class SimulatedKeeper implements HostKeeper {

  private static final long LOOK_NS = 100_000;
  private static final long COMMAND_NS = 3_000_000;
  private static final String STOPPED = "its server does not run";

  /** What a live fabric takes as options; see {@link HostSetup}. */
  public record Settings(long logBytes, @Nullable RequestId requestId) {
    static final Settings DEFAULT = new Settings(HostSetup.LOG_BYTES_DEFAULT, null);
  }

  private final Simulator simulator;
  private final Function<Host, @Nullable ServedPort> servers;
  private final Runnable answered;
  private final HostFiles files = new MemoryFiles();

  private SimulatedKeeper(
      Simulator simulator, Function<Host, @Nullable ServedPort> servers, Runnable answered) {
    this.simulator = simulator;
    this.servers = servers;
    this.answered = answered;
  }

  /** A switch's empty files, and a keeper which runs {@code answered} after each callback. */
  static HostSetup setup(
      Simulator simulator,
      Settings settings,
      Function<Host, @Nullable ServedPort> servers,
      Runnable answered) {
    SimulatedKeeper keeper = new SimulatedKeeper(simulator, servers, answered);
    return new HostSetup(settings.logBytes(), settings.requestId(), keeper.files, keeper);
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
    answer(LOOK_NS, seen, () -> server == null ? new Look(0, false, 0) : server.look());
  }

  @Override
  public boolean canRestart() {
    return true;
  }

  @Override
  public void restart(Host host, Consumer<String> done) {
    ServedPort server = servers.apply(host);
    answer(COMMAND_NS, done, () -> server != null && server.restart() ? "" : STOPPED);
  }

  @Override
  public boolean canSave() {
    return true;
  }

  @Override
  public void save(Host host, String file, Consumer<String> done) {
    command(
        host,
        done,
        server -> {
          files.delete(file);
          files.append(file, server.save());
        });
  }

  @Override
  public void load(Host host, String file, Consumer<String> done) {
    command(host, done, server -> server.load(files.read(file, 0, Integer.MAX_VALUE)));
  }

  private void command(Host host, Consumer<String> done, Consumer<ServedPort> action) {
    ServedPort server = servers.apply(host);
    answer(
        COMMAND_NS,
        done,
        () -> {
          if (server == null || !server.isRunning()) {
            return STOPPED;
          }
          action.accept(server);
          return "";
        });
  }
}
