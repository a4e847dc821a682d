package io.quorate.openflow;

import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.TableConnection;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.openflow.SwitchListener.FlowRemoved;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Internal: carries out a controller's calls to one bridge in their order, on a thread of its own.
 * Only {@link BulkTransfers} wait for other bridges.
 */
public final class TableChannel implements TableConnection {
  /** With more calls waiting, frames are dropped. */
  private static final int FRAMES_WAITING_MAX = 4096;

  /** With more calls waiting, it is cheaper to fail and compare the tables later. */
  private static final int CALLS_WAITING_MAX = 65_536;

  /** OFPRR_DELETE; lower reasons are time-outs (OpenFlow 1.3.5, 7.4.2). */
  private static final int DELETED = 2;

  /** Stands for actions that cannot be read, so that their flow is replaced or deleted. */
  private static final List<SwitchAction> UNREADABLE =
      SwitchAction.of(List.of(new Action.Output(Ports.NORMAL)));

  private static final NormalForm NORMAL = new NormalForm(OpenFlowVersion.V13);

  // All channels share these, since their connections share one thread. They are two, so that
  // switches in service do not queue behind those that have just connected.
  private static final BulkTransfers FIRST_READS = new BulkTransfers(4, Duration.ofSeconds(3));
  private static final BulkTransfers UPDATES = new BulkTransfers(4, Duration.ofSeconds(3));

  /** A smaller update is no bulk transfer. */
  private static final int BULK_FLOWS_MIN = 256;

  private final OpenFlowSwitch bridge;
  private final Predicate<SwitchFlow> isOurs;
  private final ThreadPoolExecutor thread;

  /** The flows that we have deleted, until the switch reports their removal. */
  private final Set<SwitchFlow.Key> deleted = ConcurrentHashMap.newKeySet();

  /** True if a flow has been lost since the tables were last read. */
  private final AtomicBoolean hasLoss = new AtomicBoolean();

  private volatile long delayNs;

  // OpenFlow tells adding a group or meter from modifying it. Only the thread uses these.
  private final Set<Long> groups = new HashSet<>();
  private final Set<Long> meters = new HashSet<>();
  private OptionalLong generation = OptionalLong.empty();
  private boolean wasRead;

  /**
   * Starts the thread.
   *
   * @param isOurs the flows that {@link #read} deletes if it cannot express their match
   */
  public TableChannel(OpenFlowSwitch bridge, String name, Predicate<SwitchFlow> isOurs) {
    this.bridge = bridge;
    this.isOurs = isOurs;
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(CALLS_WAITING_MAX),
            Thread.ofPlatform().daemon().name(name).factory());
  }

  /** Becomes a slave, which gets no packet-ins and can do no harm. Gives the generation. */
  public CompletableFuture<Long> standBy() {
    return call(() -> {
      long seen = bridge.generation().orElse(0);
      while (!bridge.requestRole(ControllerRole.SLAVE, seen)) {
        seen = bridge.generation().orElse(0);
      }
      return seen;
    });
  }

  public CompletableFuture<Boolean> becomeMaster(long granted) {
    return call(() -> {
      generation = OptionalLong.of(granted);
      return bridge.requestRole(ControllerRole.MASTER, granted);
    });
  }

  @Override
  public CompletableFuture<Entries> read(Entries expected) {
    return call(() -> {
      if (generation.isPresent() && bridge.generation().orElse(0) != generation.getAsLong()) {
        throw new OpenFlowException("it has seen a later controller");
      }
      SwitchTables tables;
      try (var _ = wasRead ? null : FIRST_READS.await()) {
        hasLoss.set(false);
        tables = bridge.readTables();
      }
      wasRead = true;
      deleted.clear();
      groups.clear();
      meters.clear();
      tables.groups().forEach(each -> groups.add(each.id()));
      tables.meters().forEach(each -> meters.add(each.id()));
      return entries(tables, expected);
    });
  }

  private Entries entries(SwitchTables tables, Entries expected) {
    SwitchTables normal = NORMAL.of(reporting(expected));
    Function<SwitchFlow, Optional<Flow>> known = lookUp(normal.flows(), expected.flows());
    List<Flow> flows = new ArrayList<>();
    List<Change> foreign = new ArrayList<>();
    for (SwitchFlow each : tables.flows()) {
      Optional<Flow> flow = known.apply(each).or(each::flow).or(each.doing(UNREADABLE)::flow);
      flow.ifPresent(flows::add);
      if (flow.isEmpty() && isOurs.test(each)) {
        foreign.add(delete(each));
      }
    }
    if (!foreign.isEmpty()) {
      bridge.apply(foreign);
    }
    Function<SwitchGroup, Optional<Group>> group = lookUp(normal.groups(), expected.groups());
    Function<SwitchMeter, Optional<Meter>> meter = lookUp(normal.meters(), expected.meters());
    return new Entries(
        tables.groups().stream().map(each -> group.apply(each).orElse(group(each))).toList(),
        flows,
        tables.meters().stream().map(each -> meter.apply(each).orElse(meter(each))).toList());
  }

  /** From each key to the value at its position. */
  private static <K, V> Function<K, Optional<V>> lookUp(List<K> keys, List<V> values) {
    Map<K, V> map = HashMap.newHashMap(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      map.put(keys.get(i), values.get(i));
    }
    return key -> Optional.ofNullable(map.get(key));
  }

  private static Group group(SwitchGroup read) {
    return read.group().orElseGet(() -> new Group(read.id(), read.type(), List.of(), List.of()));
  }

  private static Meter meter(SwitchMeter read) {
    return new Meter(
        read.id(),
        (read.flags() & SwitchMeter.PKTPS) != 0 ? Meter.Unit.PKTPS : Meter.Unit.KBPS,
        read.bands().stream().map(band -> new Meter.Band(band.rate(), band.burst())).toList());
  }

  /** The flows ask for flow-removed messages, so that the controller notices a wipe at once. */
  private static SwitchTables reporting(Entries entries) {
    SwitchTables plain = SwitchTables.of(entries);
    return new SwitchTables(
        plain.groups(),
        plain.meters(),
        plain.flows().stream().map(SwitchFlow::reportingRemoval).toList());
  }

  @Override
  public CompletableFuture<Void> apply(Update update) {
    return inTurn(() -> {
      int flows = update.add().flows().size() + update.remove().flows().size();
      try (var _ = flows < BULK_FLOWS_MIN ? null : UPDATES.await()) {
        bridge.apply(changes(update), update.staleCookies());
      }
    });
  }

  private List<Change> changes(Update update) {
    SwitchTables add = reporting(update.add());
    SwitchTables remove = SwitchTables.of(update.remove());
    FlowSync.requireHeaders(add);
    List<Change> changes = new ArrayList<>();
    for (SwitchMeter each : add.meters()) {
      changes.add(meters.add(each.id()) ? new Change.AddMeter(each) : new Change.ModifyMeter(each));
    }
    for (SwitchGroup each : add.groups()) {
      changes.add(groups.add(each.id()) ? new Change.AddGroup(each) : new Change.ModifyGroup(each));
    }
    remove.flows().forEach(each -> changes.add(delete(each)));
    add.flows().forEach(each -> changes.add(new Change.AddFlow(each)));
    for (SwitchGroup each : remove.groups()) {
      groups.remove(each.id());
      changes.add(new Change.DeleteGroup(each));
    }
    for (SwitchMeter each : remove.meters()) {
      meters.remove(each.id());
      changes.add(new Change.DeleteMeter(each));
    }
    return changes;
  }

  private Change delete(SwitchFlow flow) {
    deleted.add(flow.key());
    return new Change.DeleteFlow(flow);
  }

  /** True for the first flow that somebody else may have deleted since the tables were read. */
  public boolean isFirstLoss(FlowRemoved removed) {
    return removed.reason() >= DELETED
        && !deleted.remove(removed.flow().key())
        && hasLoss.compareAndSet(false, true);
  }

  @Override
  public void send(PacketOut packet) {
    send(Ports.NONE, List.of(new Action.Output(packet.port())), packet.frame());
  }

  /** A frame may be lost, as on any link. */
  public void send(int inPort, List<Action> actions, byte[] frame) {
    if (!isCongested()) {
      var out = new OpenFlowSwitch.FrameOut(inPort, SwitchAction.of(actions), Bytes.of(frame));
      var _ =
          inTurn(() -> {
            var _ = bridge.packetsOut(List.of(out));
          });
    }
  }

  @Override
  public void run(Command command) {
    switch (command) {
      case Command.Resubmit again -> send(again.inPort(), again.actions(), again.frame());
      case Command.FlushZone flush -> {
        var _ = inTurn(() -> bridge.flushConnections(flush.zone()));
      }
    }
  }

  public boolean isCongested() {
    return thread.getQueue().size() >= FRAMES_WAITING_MAX;
  }

  /** Makes each later call wait this long, as a slow control network would. */
  public void delay(long ns) {
    delayNs = ns;
  }

  /** Runs a task after the calls so far. */
  public CompletableFuture<Void> inTurn(Runnable task) {
    return call(
            () -> {
              task.run();
              return true;
            })
        .thenRun(() -> {});
  }

  private <T> CompletableFuture<T> call(Supplier<T> task) {
    long dueNs = System.nanoTime() + delayNs;
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            while (dueNs - System.nanoTime() > 0 && !thread.isShutdown()) {
              LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            return task.get();
          },
          thread);
    } catch (RejectedExecutionException e) {
      String reason = thread.isShutdown() ? "the connection was closed" : "it is too slow";
      return CompletableFuture.failedFuture(new OpenFlowException(reason, e));
    }
  }

  /** Ends the connection; the calls that wait fail. */
  public void close() {
    thread.shutdown();
    bridge.close();
  }
}
