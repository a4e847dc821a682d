package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services that {@link LiveTable} compares. Each is built and warmed up when it is first
 * needed, and its fabric is paused except while it is measured.
 */
final class LiveContenders implements AutoCloseable {

  private static final long WARM_UP_MS = Long.getLong("bench.warm-up.ms", 8_000);
  private static final long MEASURE_MS = Long.getLong("bench.ms", 1_000);
  private static final long SETTLE_MS = 300;
  private static final long DRAIN_MS = 50;
  private static final long TIMEOUT_NS = 500_000_000;
  private static final int WARM_UP_CLIENTS = 64;

  /** A shipped fabric, and the durability that it is given. */
  enum Setup {
    VOLATILE("volatile", "wan-three-kv", "volatile"),
    DURABLE("durable", "wan-three-kv", "durable"),
    THREE_HOSTS("packets for three hosts", "wan-three", "volatile"),
    PACKETS("packets for nine hosts", "wan-three", "volatile"),
    DURABLE_PACKETS("packets for nine hosts, durable", "wan-three", "durable");

    final String title;
    private final String file;
    private final String durability;

    Setup(String title, String file, String durability) {
      this.title = title;
      this.file = file;
      this.durability = durability;
    }
  }

  /** One interval under load; {@code cpuUs} is what all processes spent on a commit. */
  record Reading(double perSecond, double p50Us, double p99Us, double cpuUs) {}

  /** A service with its clients. */
  record Entrant(String title, Testbed testbed, LoadGenerator clients) {

    Reading measure(int sessions) {
      load(sessions, SETTLE_MS);
      Map<String, Long> cpuBefore = ProcessCpuTime.by(testbed.live);
      var _ = clients.figures();
      Wait.sleep(MEASURE_MS);
      LoadGenerator.Figures seen = clients.figures();
      long cpuNs =
          ProcessCpuTime.since(cpuBefore, testbed.live).values().stream()
              .reduce(seen.cpuNs(), Long::sum);
      pause();
      return new Reading(
          seen.answered() * 1e9 / seen.ns(),
          seen.latencies().getValueAtPercentile(50) / 1e3,
          seen.latencies().getValueAtPercentile(99) / 1e3,
          cpuNs / 1e3 / seen.answered());
    }

    /** The part of the proposals and votes that the kernel sends during one interval. */
    double kernelShare(int sessions) {
      load(sessions, SETTLE_MS);
      FastPathStatus before = testbed.fastPath();
      Wait.sleep(MEASURE_MS);
      FastPathStatus after = testbed.fastPath();
      pause();
      return (double) (after.byKernel() - before.byKernel())
          / (after.messages() - before.messages());
    }

    private void load(int sessions, long ms) {
      testbed.resume();
      testbed.awaitLed();
      clients.ask(new LoadGenerator.Pace(sessions, 0, TIMEOUT_NS));
      clients.awaitAnswers(sessions);
      Wait.sleep(ms);
    }

    private void pause() {
      clients.ask(LoadGenerator.Pace.NONE);
      Wait.sleep(DRAIN_MS);
      testbed.pause();
    }
  }

  private final Path checkout;
  private final Path disk;
  private final Path folder;
  private final Map<Setup, Entrant> today = new EnumMap<>(Setup.class);
  private final Map<Setup, Entrant> withoutFastPath = new EnumMap<>(Setup.class);
  private final Map<String, Entrant> byTitle = new HashMap<>();
  private final Map<EndHosts, Entrant> onHosts = new EnumMap<>(EndHosts.class);
  private final List<Entrant> all = new ArrayList<>();

  /** Logs are kept in the folder {@code disk}. */
  LiveContenders(Path checkout, Path disk) throws IOException {
    this.checkout = checkout;
    this.disk = disk;
    this.folder = Files.createTempDirectory(disk, "qb");
  }

  Entrant today(Setup setup) {
    return today.computeIfAbsent(
        setup,
        _ -> {
          Testbed testbed = start(text(setup));
          String title = setup.title + ", --datapath " + testbed.live.datapath().word();
          return enter(title, testbed, ClientCodec.of(testbed.live.fabric()), warmUpMs(setup));
        });
  }

  Entrant withoutFastPath(Setup setup) {
    return withoutFastPath.computeIfAbsent(
        setup,
        _ -> {
          Testbed testbed = Testbed.make(write(text(setup)), disk, false, UpOptions.defaults());
          testbed.startWithoutFastPath();
          String title = setup.title + ", --no-fast-path";
          return enter(title, testbed, ClientCodec.of(testbed.live.fabric()), warmUpMs(setup));
        });
  }

  /** Three hosts with memcached, which has one worker thread either way. */
  Entrant memcached(boolean isDeterministic) {
    return byTitle.computeIfAbsent(
        "memcached on three hosts" + (isDeterministic ? ", --deterministic" : ""),
        title -> {
          Path file = write(text(Setup.THREE_HOSTS));
          Testbed testbed = Testbed.make(file, disk, false, UpOptions.defaults());
          testbed.startWith(
              "exec memcached -u nobody -U $SERVICE_PORT -p 0 -t 1",
              isDeterministic ? HostOptions.DEFAULT.underTheLogsClock() : HostOptions.DEFAULT);
          ClientCodec codec = new ClientCodec.Memcached(testbed.live.fabric().service());
          return enter(title, testbed, codec, warmUpMs(Setup.THREE_HOSTS));
        });
  }

  Entrant released(Setup setup, String commit) {
    return started(setup, commit, () -> new ReleasedCommand(checkout, commit));
  }

  /** As {@code live up} of this commit starts it; null for this checkout. */
  Entrant launched(Setup setup, @Nullable String commit) {
    return commit == null
        ? started(setup, "live up", () -> ReleasedCommand.launcher(checkout))
        : started(setup, "live up of " + commit, () -> ReleasedCommand.launcher(checkout, commit));
  }

  private Entrant started(Setup setup, String name, Supplier<ReleasedCommand> command) {
    return byTitle.computeIfAbsent(
        setup.title + ", " + name,
        title -> {
          Testbed testbed = Testbed.of(command.get(), write(text(setup)), disk);
          return enter(title, testbed, ClientCodec.of(testbed.live.fabric()), warmUpMs(setup));
        });
  }

  /** The volatile group, on hosts of the same switches with the same datapath. */
  Entrant onHosts(EndHosts kind) {
    return onHosts.computeIfAbsent(
        kind,
        _ -> {
          Testbed testbed = start(EndHosts.forwarding(text(Setup.PACKETS)));
          return enter(
              kind.title,
              testbed,
              kind.start(testbed.live, write(text(Setup.VOLATILE))),
              WARM_UP_MS);
        });
  }

  private Testbed start(String fabric) {
    Testbed testbed = Testbed.make(write(fabric), disk, false, UpOptions.defaults());
    testbed.processes.start();
    return testbed;
  }

  /** Packets commit so slowly that the compilers are busy for half a minute. */
  private static long warmUpMs(Setup setup) {
    return setup.file.equals(Setup.PACKETS.file) ? 8 * WARM_UP_MS : WARM_UP_MS;
  }

  private Entrant enter(String title, Testbed testbed, ClientCodec codec, long warmUpMs) {
    Entrant entrant = new Entrant(title, testbed, new LoadGenerator(testbed.live, codec));
    all.add(entrant);
    entrant.load(WARM_UP_CLIENTS, warmUpMs / 2);
    entrant.load(1, warmUpMs / 2);
    entrant.pause();
    return entrant;
  }

  /** Elections are slow, so that a compiler or a pause does not move the leader. */
  private String text(Setup setup) {
    try {
      return Files.readString(checkout.resolve("fabrics/" + setup.file + ".yaml"))
          .replaceFirst("(?m)^  durability: .*", "  durability: " + setup.durability)
          .replaceAll("(\\[h\\d), h\\d, h\\d", setup == Setup.THREE_HOSTS ? "$1" : "$0")
          .replaceFirst("(?m)^  disk: .*\n", "")
          .replaceFirst("(?m)^  agree: .*\n", "") // Each version has its default.
          .replaceFirst("(?m)^  election: .*", "  election: 1000..2000 ticks");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path write(String fabric) {
    return UncheckedIo.get(
        () -> Files.writeString(Files.createTempFile(folder, "fabric", ".yaml"), fabric));
  }

  @Override
  public void close() throws IOException {
    for (Entrant each : all) {
      each.clients().close();
      each.testbed().close();
    }
    FileTrees.delete(folder);
  }
}
