package io.quorate.sim.nodes;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.node.NodeConfig;
import io.quorate.sim.SimulatedDisk;
import io.quorate.sim.SwitchFaults;
import io.quorate.sim.SwitchNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A host with a disk, which runs a member's node whenever it has power. Faults that name the member
 * act on it; those of flows and controller act on the member's switch.
 */
final class Computer implements SwitchFaults {

  /** So small that snapshots are frequent, and a member that lags soon needs one. */
  private static final long SNAPSHOT_AFTER_BYTES_LEAST = 256;

  private static final int SNAPSHOT_SCALES = 6;
  private static final int RESTART_SCALES = 7;

  private final String name;
  private final ClusterContext context;
  private final Ledger ledger;
  private final SwitchNode attachedTo;
  private final NodeAddresses addresses;
  private final BooleanSupplier mayMove;
  private final SeededRandom random;
  private final SimulatedDisk disk;
  private final List<Double> clockRates = new ArrayList<>();
  private NodeProcess process;
  private boolean powered = true;
  private boolean paused;
  private boolean wasSetBack;
  private boolean hasForeignDisk;

  /** A computer whose node does not run before {@link #powerOn}. */
  Computer(
      String name,
      ClusterContext context,
      Ledger ledger,
      NodeAddresses addresses,
      BooleanSupplier mayMove) {
    this.name = name;
    this.context = context;
    this.ledger = ledger;
    this.attachedTo = Objects.requireNonNull(context.network().fabric().switches().get(name));
    this.addresses = addresses;
    this.mayMove = mayMove;
    this.random = context.random().split("node/" + name);
    this.process = newProcess();
    this.disk =
        new SimulatedDisk(
            context.simulator(),
            context.group().disk(),
            random.split("disk"),
            completion -> process.loop.execute(completion));
  }

  static NodeConfig config(
      ClusterContext context, int id, IntFunction<String> addresses, @Nullable String cluster) {
    PaxosGroup group = context.group();
    Duration election = Duration.ofNanos(group.electionTicksMin() * group.tickNs());
    SeededRandom shared = context.random().split("snapshots");
    return NodeNetwork.config(id, group.nodes(group.members()), addresses, cluster)
        .withFounders(group.nodes(group.acceptors()))
        .withElectionTimeout(election)
        .withRequestTimeout(election.multipliedBy(10))
        .withChangeTimeout(election.multipliedBy(20))
        .withSnapshotAfterBytes(
            ClusterContext.anyScale(shared, SNAPSHOT_AFTER_BYTES_LEAST, SNAPSHOT_SCALES));
  }

  private NodeProcess newProcess() {
    return new NodeProcess(
        context, WatchedMachine.of(name, context.machine().copies().get(), ledger));
  }

  void powerOn() {
    NodeProcess started = process;
    context.log(name, TraceEvent.Kind.NOTE, () -> "starts");
    started.loop.setPaused(paused);
    setClockRate();
    NodeConfig config = config(context, id(), addresses::of, addresses.clusterName(id()));
    try {
      started.open(config, disk.content(), random, why -> stopped(started, why));
      if (disk.hasLostBytes()) {
        throw new AssertionError(name + " has opened a log that lacks synced records");
      }
    } catch (BadFile damage) {
      context.log(name, TraceEvent.Kind.NOTE, () -> "cannot start: " + damage.getMessage());
      if (!disk.hasLostBytes()) {
        context.violated(Invariant.NODES_RUN.broken(name + ": " + damage.getMessage()).at(name));
      }
    }
  }

  /** Only a full disk may stop a node, or a machine that was made to throw. */
  private void stopped(NodeProcess which, String why) {
    if (which.machine.hasThrown()) {
      long delayNs = ClusterContext.anyScale(random, context.group().tickNs(), RESTART_SCALES);
      context.simulator().after(delayNs, () -> rebootIfItRuns(which));
    } else if (which.equals(process) && !disk.isFull()) {
      context.violated(Invariant.NODES_RUN.broken(name + ": " + why).at(name));
    }
  }

  private void rebootIfItRuns(NodeProcess which) {
    if (powered && which.equals(process)) {
      reboot();
    }
  }

  /** Its machine throws at its next command; somebody restarts the node a little later. */
  void breakMachine() {
    context.log(
        name, TraceEvent.Kind.FAULT, () -> "its machine is made to throw at the next command");
    process.machine.throwAtNextCommand();
  }

  int id() {
    return context.group().node(name);
  }

  /** True if a program on it could make a request now. */
  boolean isUp() {
    return powered && !paused && process.hasJoined();
  }

  /** True if its node may depend on the addresses that its file had when it started. */
  boolean mayLackTheGroup() {
    return powered && !(process.hasJoined() && !status().voters().isEmpty());
  }

  /** Only while it {@link #isUp}. */
  GroupStatus status() {
    return process.status();
  }

  /** True if its machine has applied all commands, and the ledger has compared their digests. */
  boolean isCaughtUp() {
    return isUp() && process.machine.commands() == ledger.size() && !process.machine.isSaving();
  }

  /** Makes a request while it {@link #isUp}, and reports the result or the failure later. */
  <T> void request(
      Function<Group, CompletableFuture<T>> request, BiConsumer<T, @Nullable Throwable> then) {
    process.request(request, then);
  }

  NodeProgram.Server server() {
    return process.server();
  }

  /** What its node reports, in one line. */
  String describe() {
    return name + (isUp() ? ": " + NodeProcess.describe(status()) : " is not up");
  }

  @Override
  public String toString() {
    return name;
  }

  // ---------------------------------------------------------------- faults of the node

  @Override
  public void crash() {
    powered = false;
    paused = false;
    disk.crash();
    process.halt();
  }

  @Override
  public void restart() {
    powered = true;
    startAgain();
  }

  private void startAgain() {
    if (powered) {
      if (mayMove.getAsBoolean()) {
        addresses.perhapsMove(id(), name);
      }
      process.halt();
      process.loop.close();
      process = newProcess();
      powerOn();
    }
  }

  @Override
  public void pause() {
    paused = true;
    process.pause();
  }

  @Override
  public void resume() {
    paused = false;
    process.loop.setPaused(false);
  }

  /** Kills the process and starts it again. What it has written stays. */
  @Override
  public void reboot() {
    disk.content().close();
    startAgain();
  }

  /** Requests it once; a hand-over may fail. */
  @Override
  public void handOver(String to) {
    if (isUp() && status().isLeader()) {
      request(group -> group.transferLeadership(context.group().node(to)), (_, _) -> {});
    }
  }

  @Override
  public void drift(double factor, boolean on) {
    if (on) {
      clockRates.add(factor);
    } else {
      clockRates.remove(Double.valueOf(factor));
    }
    setClockRate();
  }

  private void setClockRate() {
    double rate = clockRates.stream().reduce(1.0, (a, b) -> a * b);
    process.loop.setClockRate(Math.clamp(rate, Fault.ClockRate.LEAST, Fault.ClockRate.MOST));
  }

  @Override
  public void jump(int ticks) {
    if (ticks < 0) {
      throw new UnsupportedOperationException("a node's monotonic clock cannot jump back");
    }
    process.loop.advanceClock(ticks * context.group().tickNs());
  }

  /** A node stops when its disk is full, so it is restarted when there is room. */
  @Override
  public void fillDisk(boolean on) {
    disk.fill(on ? 1 : -1);
    if (!disk.isFull() && powered) {
      reboot();
    }
  }

  @Override
  public void slowDisk(int times, boolean on) {
    disk.slow(times, on);
  }

  @Override
  public void tearLog() {
    disk.tear();
    startAgain();
  }

  @Override
  public void loseLog(boolean on) {
    whileStopped(on ? disk::lose : disk::putBack);
  }

  @Override
  public void setDiskBack(boolean on) {
    if (on) {
      disk.takeImage();
    } else {
      wasSetBack = true;
      whileStopped(disk::putImageBack);
    }
  }

  /**
   * Erases the disk if the node rightly reports an older copy. A node that started empty may also
   * report that it has adopted the group of a peer's foreign disk.
   */
  void eraseWrongDisk() {
    String problem = isUp() && !hasForeignDisk ? status().problem().orElse("") : "";
    boolean isOld = wasSetBack && problem.contains("its store is an older copy");
    if (isOld || ForeignNodeLog.isReportedBy(problem)) {
      context.log(name, TraceEvent.Kind.NOTE, () -> "has the wrong disk, which is erased");
      loseDisk();
    }
  }

  @Override
  public void mountForeignDisk(boolean on) {
    hasForeignDisk = on;
    Runnable write =
        () -> ForeignNodeLog.write(disk.content(), config(context, id(), addresses::of, null));
    whileStopped(on ? () -> disk.setAside(write) : disk::takeBack);
  }

  private void whileStopped(Runnable change) {
    disk.crash();
    change.run();
    startAgain();
  }

  @Override
  public void loseDisk() {
    wasSetBack = false;
    disk.clear();
    startAgain();
  }

  // ---------------------------------------------------------------- faults of its switch

  @Override
  public void cutController(boolean on) {
    attachedTo.cutController(on);
  }

  @Override
  public void dropDataPlane(boolean on) {
    attachedTo.dropDataPlane(on);
  }

  @Override
  public void wipeFlows() {
    attachedTo.wipeFlows();
  }
}
