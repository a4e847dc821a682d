package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fastpath.FastPathCounts;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchcontrol.PaxosPort;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchcontrol.SwitchTurn;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.openflow.Detours;
import io.quorate.ovs.edge.KernelEdge;
import io.quorate.ovs.edge.OutsideEdge;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.port.PortState;
import io.quorate.ovs.port.PortStatistics;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UserFailure;
import io.quorate.ovs.xdp.KernelProgram;
import io.quorate.ovs.xdp.XdpCache;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The process behind the Paxos port of one live switch. It gives a {@link SwitchTurn} the frames,
 * commands and completed syncs of an event loop, and carries out the effects.
 */
final class SwitchProcess implements PortLoop.Task, SwitchTurn.Driver, AutoCloseable {

  private static final long FLOWS_WAIT_MS = 20_000;
  private static final long MS = 1_000_000;

  /** Clocks start late, or the slow first messages of a cold JVM would trigger an election. */
  private static final long WARM_UP_NS = 250 * MS;

  /** How long an ending process tries to hand its leadership over. */
  private static final long HAND_OVER_TIMEOUT_NS = 500_000_000;

  /** How long it then goes on, so that the successor gets its promise. */
  private static final long LINGER_NS = 5 * MS;

  /** How often the process looks whether all machines can decrypt frames. */
  private static final long ENCRYPTION_CHECK_NS = 250 * MS;

  private final Switch of;
  private final LiveInstances instances = new LiveInstances();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final RawPort port;
  private final PortNumbers numbers;
  private final Detours detours = new Detours();
  private final PaxosPort frames;
  private final SwitchTurn turn;
  private final FastPathAccess fastAccess;
  private final @Nullable LiveFastPath fastPath;
  private final @Nullable KernelEdge edge;
  private final @Nullable OutsideEdge outside;
  private final FlowCache cache;
  private final LiveFlows flows;
  private final HostDelivery line;
  private final ControlSocket control;
  private final SwitchCommands commands;
  private final Consumer<String> logger;
  private final SwitchFiles files;
  private final UnusedMark unused;
  private final StartBarrier barrier;
  private final InstanceFactory factory;

  /** Null on one machine, whose links only root can read. */
  private final @Nullable AgentFiles agent;

  private long encryptionCheckedNs;
  private ProcessFaults faults = ProcessFaults.NONE;
  private boolean mayBlock;
  private final HangWatch hangWatch = new HangWatch();
  private final boolean hasUsersCode;
  private boolean hasOwnLoop;
  private boolean isEnding;
  private long endNs;
  private long framesWithoutProgram;
  private long framesForwarded;
  private volatile boolean serving;

  /** Opens the members' files and takes ownership of the port. Nothing runs before {@link #run}. */
  SwitchProcess(
      Deployment live,
      String switchName,
      LaunchOptions options,
      SwitchAccess access,
      Consumer<String> logger) {
    Fabric fabric = live.fabric();
    this.logger = logger;
    this.of = live.switchNamed(switchName);
    this.port = access.port();
    this.edge = access.edge();
    this.outside = access.outside();
    // Those who read captures take a frame for a message.
    this.frames =
        new PaxosPort(
            fabric,
            !live.isCaptured(),
            access.key(),
            options.port() == PortKind.FFM ? this::send : port::send);
    this.agent = live.part().isWhole() ? null : new AgentFiles(live.runDirectory());
    checkEncryption();
    this.turn = new SwitchTurn(fabric, frames, this);
    this.files = new SwitchFiles(live, switchName);
    this.hasUsersCode = !live.fabric().classes().isEmpty();
    this.unused = new UnusedMark(files);
    if (outside != null) {
      outside.keepPortsIn(files.openOutsidePorts());
    }
    this.numbers = live.portNumbers(switchName);
    XdpCache loaded = access.cache();
    this.cache =
        loaded == null
            ? FlowCache.NONE
            : new KernelFlowCache(loaded, numbers.paxos(), files, logger);
    this.flows =
        new LiveFlows(
            live,
            options.hosts(),
            of,
            detours,
            cache,
            (peer, up) -> post(() -> instances.linkChanged(peer, up)),
            logger);
    this.line =
        new HostDelivery(
            of,
            numbers,
            flows.connection(),
            cache,
            !live.isShared(),
            this::post,
            this::hostsInDoubt);

    this.barrier = new StartBarrier(live, switchName);
    this.factory =
        new InstanceFactory(
            fabric,
            switchName,
            files,
            options,
            !live.part().isWhole(),
            access.hosts(),
            this::post,
            this::logFailed,
            logger);
    for (int serviceIndex = 0; serviceIndex < fabric.services().size(); serviceIndex++) {
      instances.add(open(serviceIndex));
    }
    this.fastAccess = access.fastPath();
    KernelProgram program = fastAccess.program();
    this.fastPath = program == null ? null : new LiveFastPath(program, fastAccess.serviceIndex());
    this.commands = new SwitchCommands(instances, this::status, this::reloadSettings, cache);
    try {
      this.control = ControlSocket.listen(files.control(), SwitchRequest.class, this::command);
    } catch (IOException e) {
      throw new TopologyException("cannot listen on " + files.control() + ": " + e.getMessage(), e);
    }
  }

  private LiveInstance open(int serviceIndex) {
    LiveInstance instance = factory.open(serviceIndex, new PortOutput(serviceIndex));
    turn.put(serviceIndex, instance.logic());
    if (edge != null) {
      edge.serve(serviceIndex, instance.logic());
    }
    if (outside != null && serviceIndex == 0) {
      outside.serve(instance.logic());
    }
    return instance;
  }

  /** Applies the fault and participant files. */
  private void reloadSettings() {
    faults = ProcessFaults.read(files.faults());
    instances.faults(faults);
    mayBlock |= faults.strikeTheDisk();
    flows.cut(faults.controllerCut());
    flows.reloadParticipants();
  }

  private void checkEncryption() {
    encryptionCheckedNs = System.nanoTime();
    frames.encrypt(agent != null && !agent.needsClearFrames());
  }

  private void logFailed(String why) {
    logger.accept(why);
    beginToEnd();
  }

  /**
   * Starts the instances, and returns when they have ended. They run in a loop that other switches
   * may share. A switch leaves it when its disk is full or a fault strikes that, because the fault
   * must not hold up the others. All share the real disk anyway.
   */
  void run(PortLoop shared) throws InterruptedException {
    reloadSettings();
    if (!faults.controllerCut() && !flows.awaitReady(FLOWS_WAIT_MS)) {
      logger.accept("the switch's flows are not installed yet; continuing");
    }
    if (!barrier.arriveAndAwait()) {
      logger.accept("not all switches have their flows yet; continuing");
    }
    if (fastPath != null) {
      fastPath.connect(of, numbers, flows.connection());
      var _ = readClock();
      fastPath.runAhead(turn, this::receive);
    }
    if (hasUsersCode) {
      hangWatch.start(hang -> new UserFailure(files.own()).write("at " + of.name(), hang));
    }
    serving = true;
    reloadSettings(); // Commands were rejected during start-up.
    for (int serviceIndex = 0; serviceIndex < instances.all().size(); serviceIndex++) {
      instances.boot(serviceIndex, System.nanoTime(), WARM_UP_NS);
    }
    logger.accept("running");
    shared.add(port, this).join();
    if (!hasEnded()) {
      hasOwnLoop = true;
      try (PortLoop own = PortLoop.start("loop of " + of.name(), () -> {})) {
        own.add(port, this).join();
      }
    }
  }

  @Override
  public long turn() {
    hangWatch.turned();
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      turn.run(task);
    }
    if (edge != null) {
      edge.tend(System.nanoTime());
    }
    if (outside != null) {
      outside.tend(System.nanoTime(), turn::admit);
      if (outside.hasHadClient()) {
        unused.delete();
      }
    }
    long dueNs = turn.finish(isEnding);
    line.flush();

    long nowNs = System.nanoTime();
    instances.keepNotes(nowNs);
    if (nowNs - encryptionCheckedNs > ENCRYPTION_CHECK_NS) {
      checkEncryption();
    }
    if (isEnding && !instances.anyLeads()) {
      endNs = Math.min(endNs, nowNs + LINGER_NS);
    }
    return nowNs + Math.min(dueNs - nowNs, cache.renew(nowNs));
  }

  @Override
  public long readClock() {
    long nowNs = System.nanoTime();
    instances.advanceTo(nowNs);
    return nowNs;
  }

  @Override
  public void flushed() {
    // What a port refuses is lost as on a link. The packets for hosts follow, and are counted
    // apart.
    var _ = cache.flush();
    port.flush();
    instances.recordReplies();
  }

  @Override
  public boolean hasWork() {
    return !tasks.isEmpty() || (outside != null && outside.hasWork());
  }

  @Override
  public PortLoop.Source sockets() {
    return outside == null ? PortLoop.Source.NONE : outside.events();
  }

  @Override
  public PortLoop.Source source() {
    return fastPath == null ? PortLoop.Source.NONE : fastPath;
  }

  @Override
  public boolean isDone() {
    return hasEnded() || (mayBlock && !hasOwnLoop);
  }

  @Override
  public void diskChanged(int serviceIndex, SwitchInstance.DiskChange change) {
    LiveInstance instance = instances.at(serviceIndex);
    int node = instance.machine().node();
    switch (change) {
      case NONE -> {}
      case FULL -> {
        mayBlock = true;
        logger.accept("the disk of node " + node + " is full; it stops until there is room");
      }
      case HAS_ROOM -> {
        if (line.isIdle()) {
          logger.accept("the disk has room again: node " + node + " restarts");
          restart(instance);
        }
      }
    }
  }

  /** No packets may be on their way to the service hosts. */
  private void restart(LiveInstance instance) {
    int serviceIndex = instance.position().serviceIndex();
    instance.close();
    flows.leaderChanged(serviceIndex, 0, 0);
    instances.replace(serviceIndex, open(serviceIndex));
    instances.faults(faults);
    if (fastPath != null && fastPath.serviceIndex() == serviceIndex) {
      fastPath.runAhead(turn, this::receive);
    }
    instances.boot(serviceIndex, System.nanoTime(), 0);
  }

  /** A hand-over spares the group an election time-out. */
  private void beginToEnd() {
    if (!isEnding) {
      isEnding = true;
      endNs = System.nanoTime() + HAND_OVER_TIMEOUT_NS;
      instances.handOver();
    }
  }

  private boolean hasEnded() {
    return isEnding && System.nanoTime() >= endNs;
  }

  private void post(Runnable task) {
    tasks.add(task);
    port.wakeUp();
  }

  /** Ends {@link #run}, which first hands leadership over; any thread may call. */
  void stop() {
    post(this::beginToEnd);
  }

  @Override
  public void close() {
    control.close();
    if (edge != null) {
      edge.close();
    }
    if (outside != null) {
      outside.close();
    }
    fastAccess.close();
    cache.close();
    flows.close();
    instances.all().forEach(LiveInstance::close);
    port.close();
  }

  private void hostsInDoubt() {
    logger.accept("the switch has not confirmed some packets for service hosts");
    instances.all().forEach(instance -> instance.logic().hostSide().doubt());
  }

  // ---------------------------------------------------------------- frames

  @Override
  public void frame(MemorySegment memory, long offset, int length, long timestampNs) {
    byte[] tagged = FrameHandler.copy(memory, offset, length);
    int tag = VlanTag.tag(tagged);
    receive(tag, tag < 0 ? tagged : VlanTag.untagged(tagged));
  }

  private void receive(int tag, byte[] frame) {
    Detours.Detour detour = tag < 0 ? null : detours.at(tag);
    if (detour == null) {
      framesWithoutProgram++;
      return;
    }
    if (detour.program() == Programs.INGRESS) {
      unused.see(frame);
      if (edge != null && edge.take(frame)) {
        return;
      }
    }
    turn.receive(
        detour.program(),
        tag,
        frame,
        goesOn -> {
          if (!detour.rest().isEmpty()) {
            frames.giveBack(goesOn, tag);
          }
        });
  }

  private void send(byte[] frame, int length) {
    if (cache.forward(frame, length)) {
      framesForwarded++;
    } else {
      port.send(frame, length);
    }
  }

  @Override
  public void changed(PortState state) {
    logger.accept("the Paxos port is " + state);
  }

  private final class PortOutput implements InstanceOutput {
    private final int serviceIndex;

    PortOutput(int serviceIndex) {
      this.serviceIndex = serviceIndex;
    }

    @Override
    public void emit(byte[] frame) {
      frames.emit(frame);
    }

    @Override
    public void relay(byte[] frame) {
      if (outside == null || !outside.take(frame)) {
        frames.relay(frame);
      }
    }

    @Override
    public boolean handOver(Host to, byte[] frame) {
      return line.offer(to, frame);
    }

    @Override
    public void leaderChanged(int leader, Ballot ballot) {
      flows.leaderChanged(serviceIndex, leader, ballot.round());
      logger.accept((leader == 0 ? "trusts nobody" : "trusts node " + leader) + ", " + ballot);
    }

    @Override
    public void failed(Throwable thrown) {
      new UserFailure(files.own()).write("at " + of.name(), thrown);
    }

    @Override
    public void reconfigured(Effect.Reconfigured reconfigured) {
      logger.accept("configuration " + reconfigured.configuration());
    }

    @Override
    public void memoryLost(List<Integer> members) {
      logger.accept("too many members have lost their state: nodes " + members);
    }
  }

  // ---------------------------------------------------------------- commands

  private Record command(SwitchRequest request) {
    if (!serving) {
      throw new IllegalStateException("the switch process is still starting");
    }
    CompletableFuture<Record> answer = new CompletableFuture<>();
    post(() -> {
      try {
        answer.complete(commands.execute(request));
      } catch (IllegalArgumentException e) {
        answer.completeExceptionally(e);
      }
    });
    try {
      return answer.get(5, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalArgumentException(Objects.requireNonNull(e.getCause()).getMessage(), e);
    } catch (TimeoutException e) {
      throw new IllegalStateException("the switch process did not answer in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private ProcessStatus status() {
    FastPathCounts fast =
        fastPath == null
            ? FastPathCounts.NONE
            : instances.at(fastPath.serviceIndex()).logic().fastPathCounts();
    List<InstanceStatus> each = new ArrayList<>();
    for (int serviceIndex = 0; serviceIndex < instances.all().size(); serviceIndex++) {
      each.add(InstanceStatus.of(instances.at(serviceIndex), instances.clock(serviceIndex)));
    }
    PortStatistics counted = port.statistics();
    return new ProcessStatus(
        of.name(),
        each,
        flows.repairs(),
        flows.arePointed(),
        counted.received() + fast.frames(),
        counted.sent() + framesForwarded,
        frames.framesSaved(),
        counted.kernelDrops() + fast.lost(),
        framesWithoutProgram,
        frames.authenticated(),
        frames.refused(),
        cache.size(),
        FastPathStatus.of(fast, fastAccess.obstacle()));
  }
}
