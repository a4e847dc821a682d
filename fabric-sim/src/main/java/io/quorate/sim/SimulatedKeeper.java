package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Host;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.scenario.Spared;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.paxos.store.StoreRecord.Started;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks at, restarts, saves and loads the simulated servers of one switch. */
public final class SimulatedKeeper implements HostKeeper, FilesKeeper {

  private static final long LOOK_NS = 100_000;
  private static final long COMMAND_NS = 3_000_000;
  private static final long IMAGE_NS_MAX = 40_000_000;
  private static final long SLOW_IMAGE_NS_MAX = 800_000_000;
  private static final long IMAGE_INTERVAL_BYTES = 1 << 15;

  /** With fatal requests, a step times out so soon that runs stay short. */
  private static final long STEP_TIMEOUT_NS = 1_000_000_000;

  /** With slow looks, each switch takes about one of these times for them. */
  private static final List<Long> SLOW_LOOKS_NS = List.of(2_000_000L, 20_000_000L, 120_000_000L);

  private static final long OVERLOAD_NS = 4_000_000_000L;

  private static final int FAILS_ONE_IN = 8;

  public static final String DAMAGED = "the image is damaged";

  private static final String STOPPED = "its server does not run";

  /**
   * What a live fabric takes as options (see {@link HostSetup}), and how its servers are.
   *
   * @param clocks null unless the servers run under the log's clock
   * @param badDisk the member whose files are damaged; empty for none
   */
  public record Settings(
      long logBytes,
      @Nullable RequestId requestId,
      Set<ServerHabit> habits,
      @Nullable WallClocks clocks,
      boolean hasStreams,
      String badDisk) {
    static final Settings DEFAULT =
        new Settings(HostSetup.LOG_BYTES_DEFAULT, null, Collections.emptySet(), null, false, "");
  }

  private final Simulator simulator;
  private final Set<ServerHabit> habits;
  private final boolean hasBadDisk;
  private final SeededRandom random;
  private final long slowLookNs;
  private final Function<Host, @Nullable ServedPort> servers;
  private final Runnable answered;
  private final HostFiles files;

  /** By host, when the commands end that were given for it. */
  private final Map<String, Long> freeNs = new TreeMap<>();

  private int powerCuts;

  /**
   * The highest log offset at which a server has tried to restart from saved files. A random
   * failure is injected only into the first attempt at each offset.
   */
  private long triedPoint;

  private SimulatedKeeper(
      Simulator simulator,
      Set<ServerHabit> habits,
      boolean hasBadDisk,
      SeededRandom random,
      Function<Host, @Nullable ServedPort> servers,
      Runnable answered) {
    this.habits = habits;
    this.hasBadDisk = hasBadDisk;
    this.random = random;
    this.slowLookNs = SLOW_LOOKS_NS.get(random.nextInt(SLOW_LOOKS_NS.size()));
    this.simulator = simulator;
    this.servers = servers;
    this.answered = answered;
    this.files =
        habits.contains(ServerHabit.ON_DISK) || habits.contains(ServerHabit.FULL_DISK)
            ? new SimulatedFiles(simulator, random.split("files"), hasBadDisk, answered)
            : new MemoryFiles();
  }

  /** A switch's empty files, and a keeper which runs {@code answered} after each callback. */
  static HostSetup setup(
      Simulator simulator,
      Settings settings,
      String switchName,
      SeededRandom random,
      Function<Host, @Nullable ServedPort> servers,
      Runnable answered) {
    SimulatedKeeper keeper =
        new SimulatedKeeper(
            simulator,
            settings.habits(),
            settings.badDisk().equals(switchName),
            random,
            servers,
            answered);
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
        keeper.upkeep(),
        false);
  }

  private Upkeep upkeep() {
    Upkeep.Storage disk =
        canSave() && !habits.contains(ServerHabit.UNLIMITED_LOG)
            ? Upkeep.Storage.LIMITED_DISK
            : Upkeep.Storage.DISK;
    return new Upkeep(
        habits.contains(ServerHabit.ON_DISK) ? disk : Upkeep.Storage.MEMORY,
        true,
        habits.contains(ServerHabit.FATAL_REQUESTS)
            ? STEP_TIMEOUT_NS
            : Upkeep.DEFAULT.stepTimeoutNs());
  }

  /** Ends a host's server and the commands that run for it, or starts an empty server. */
  void cutPower(Host host, boolean on) {
    powerCuts++;
    Objects.requireNonNull(servers.apply(host)).crash(on);
  }

  /** Runs a command after the host's earlier ones. */
  private void inTurn(Host host, long takesNs, Consumer<String> done, Supplier<String> command) {
    long endNs = Math.max(simulator.nowNs(), freeNs.getOrDefault(host.name(), 0L)) + takesNs;
    int cutsBefore = powerCuts;
    freeNs.put(host.name(), endNs);
    answer(
        endNs - simulator.nowNs(), done, () -> powerCuts == cutsBefore ? command.get() : STOPPED);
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
    if (!habits.contains(ServerHabit.SLOW_LOOKS)
        || Spared.ENDLESS_OVERLOAD.when(
            needsLookForEachRequest(habits) && simulator.nowNs() >= OVERLOAD_NS)) {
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

  /** True while each request may have to wait for a slow look of its own. */
  public static boolean isOverloaded(Set<ServerHabit> habits, long nowNs) {
    return nowNs < OVERLOAD_NS && needsLookForEachRequest(habits);
  }

  private static boolean needsLookForEachRequest(Set<ServerHabit> habits) {
    return habits.contains(ServerHabit.SLOW_LOOKS)
        && habits.contains(ServerHabit.CONNECTED)
        && (habits.contains(ServerHabit.QUIET) || habits.contains(ServerHabit.LATE));
  }

  @Override
  public boolean stillRuns(Host host, long socket) {
    ServedPort server = servers.apply(host);
    return !habits.contains(ServerHabit.NO_QUICK_CHECK)
        && server != null
        && server.socket() == socket;
  }

  @Override
  public boolean isOneProcess(Host host, long socket) {
    return !habits.contains(ServerHabit.NO_QUICK_CHECK);
  }

  /** What the host's kernel calls the socket of its present server. */
  long socketOf(Host host) {
    ServedPort server = servers.apply(host);
    return server == null ? 0 : server.socket();
  }

  @Override
  public boolean canRestart() {
    return !habits.contains(ServerHabit.OWN);
  }

  @Override
  public void restart(Host host, Consumer<String> done) {
    assert canRestart() : "the switch restarts a server that is the user's";
    ServedPort server = servers.apply(host);
    inTurn(
        host, COMMAND_NS, done, () -> server != null && server.restartWithSocket() ? "" : STOPPED);
  }

  @Override
  public boolean canSave() {
    return !habits.contains(ServerHabit.UNSAVED);
  }

  @Override
  public boolean hasImages() {
    return canSave() && habits.contains(ServerHabit.IMAGES);
  }

  @Override
  public void save(Host host, String file, Consumer<String> done) {
    ServedPort port = Objects.requireNonNull(servers.apply(host));
    int images = hasImages() ? 1 : 0;
    port.images += images;
    command(
        host,
        commandNs()
            + (habits.contains(ServerHabit.SLOW_IMAGES) ? random.nextLong(SLOW_IMAGE_NS_MAX) : 0),
        failure -> {
          port.images -= images;
          port.savedNs = simulator.nowNs();
          done.accept(failure);
        },
        server -> {
          byte[] state = server.save();
          files.delete(file);
          return files.append(file, hasChecksums() ? SimulatedImages.seal(state) : state)
              ? ""
              : "the disk is full";
        });
  }

  @Override
  public void finishSave(Host host, String file, Consumer<String> done) {
    if (!hasImages()) {
      done.accept("");
      return;
    }
    if (hasBadDisk
        || (habits.contains(ServerHabit.DAMAGED_IMAGES)
            && !Spared.DISKS_OF_A_QUORUM.when(SimulatedImages.isAnyDamaged(files)))) {
      SimulatedImages.mayDamage(files, file, random);
    }
    answer(commandNs(), done, () -> "");
  }

  @Override
  public void checkImage(String file, Consumer<String> done) {
    checkFiles(0, file, done);
  }

  @Override
  public void load(Host host, String file, Consumer<String> done) {
    command(
        host,
        commandNs(),
        done,
        server -> {
          byte[] state =
              hasChecksums()
                  ? SimulatedImages.open(files, file)
                  : files.read(file, 0, Integer.MAX_VALUE);
          return state == null ? DAMAGED : server.load(state) ? "" : STOPPED;
        });
  }

  @Override
  public void caughtUp(Host host, long socket, boolean isProved, Consumer<String> done) {
    ServedPort port = servers.apply(host);
    if (port == null || !habits.contains(ServerHabit.ON_DISK)) {
      done.accept("");
    } else {
      inTurn(host, COMMAND_NS, done, () -> preferPresentFiles(host, port, socket));
    }
  }

  private static String preferPresentFiles(Host host, ServedPort port, long socket) {
    if (port.socket() != socket) {
      return STOPPED;
    }
    if (port.receivedCount() < port.lastFiles) {
      throw new BrokenRule(
          Invariant.NOTHING_LOST
              .broken(
                  "the last files of %s have %s steps, and are deleted while its server has only %s"
                      .formatted(host.name(), port.lastFiles, port.receivedCount()))
              .at(host.name()));
    }
    port.caughtUpSocket = socket;
    return "";
  }

  @Override
  public @Nullable FilesKeeper filesKeeper() {
    return habits.contains(ServerHabit.RESTARTS) && canRestart() ? this : null;
  }

  @Override
  public void saveFiles(Host host, long socket, long point, String file, Consumer<String> done) {
    ServedPort port = Objects.requireNonNull(servers.apply(host));
    inTurn(
        host,
        COMMAND_NS + random.nextLong(IMAGE_NS_MAX),
        done,
        () -> {
          if (!port.isRunning() || port.socket() != socket || random.nextInt(FAILS_ONE_IN) == 0) {
            return STOPPED;
          }
          byte[] saved = SimulatedImages.seal(port.save());
          if (random.nextBoolean()) {
            // Simulate a server that exits when it is told to write its data to disk.
            port.restart();
          }
          return files.write(file, 0, saved) ? "" : "the disk is full";
        });
  }

  @Override
  public void checkFiles(long point, String file, Consumer<String> done) {
    answer(COMMAND_NS, done, () -> SimulatedImages.open(files, file) == null ? DAMAGED : "");
  }

  @Override
  public void restartFrom(Host host, long point, String file, Consumer<Started> done) {
    ServedPort port = Objects.requireNonNull(servers.apply(host));
    boolean fails = point > triedPoint && random.nextInt(FAILS_ONE_IN) == 0;
    triedPoint = Math.max(triedPoint, point);
    inTurn(
        host,
        COMMAND_NS + random.nextLong(IMAGE_NS_MAX),
        failure -> done.accept(new Started(port.socket(), failure)),
        () -> {
          byte[] saved = point == 0 ? new byte[0] : SimulatedImages.open(files, file);
          if (!port.restartWithSocket() || fails || saved == null) {
            return saved == null ? DAMAGED : STOPPED;
          }
          ((ClockedServer) port.server()).giveFiles(port.inherit(saved));
          return "";
        });
  }

  @Override
  public long imageIntervalBytes() {
    return habits.contains(ServerHabit.SHORT_LOG)
        ? IMAGE_INTERVAL_BYTES
        : HostKeeper.super.imageIntervalBytes();
  }

  /** So short that the replays of a run are often longer. */
  @Override
  public long imageTripNs(long bytes) {
    return COMMAND_NS;
  }

  /** On a bad disk, the user's commands must notice a damaged state, as those of Redis do. */
  private boolean hasChecksums() {
    return hasImages() || habits.contains(ServerHabit.BAD_DISK);
  }

  private long commandNs() {
    return COMMAND_NS + (hasImages() ? random.nextLong(IMAGE_NS_MAX) : 0);
  }

  private void command(
      Host host, long takesNs, Consumer<String> done, Function<ServedPort, String> action) {
    assert canSave() : "the switch saves or loads a server, and has no command for that";
    ServedPort server = servers.apply(host);
    inTurn(
        host,
        takesNs,
        done,
        () -> server != null && server.isRunning() ? action.apply(server) : STOPPED);
  }
}
