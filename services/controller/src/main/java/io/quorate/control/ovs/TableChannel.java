package io.quorate.control.ovs;

import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.ovs.openflow.Bytes;
import io.quorate.ovs.openflow.Change;
import io.quorate.ovs.openflow.ControllerRole;
import io.quorate.ovs.openflow.FlowSync;
import io.quorate.ovs.openflow.OpenFlowException;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.OpenFlowVersion;
import io.quorate.ovs.openflow.Scope;
import io.quorate.ovs.openflow.SwitchAction;
import io.quorate.ovs.openflow.SwitchFlow;
import io.quorate.ovs.openflow.SwitchGroup;
import io.quorate.ovs.openflow.SwitchListener.FlowRemoved;
import io.quorate.ovs.openflow.SwitchMeter;
import io.quorate.ovs.openflow.SwitchTables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Carries out the calls to one bridge in their order, on a thread that waits for no other. */
final class TableChannel {

  /** With more calls waiting, frames are dropped. */
  private static final int FRAMES_WAITING_MAX = 4096;

  /** With more calls waiting, it is cheaper to disconnect and compare the tables later. */
  private static final int CALLS_WAITING_MAX = 65_536;

  /** OFPRR_DELETE; lower reasons are time-outs (OpenFlow 1.3.5, 7.4.2). */
  private static final int DELETED = 2;

  /** Stands for actions that cannot be read, so that their flow is replaced or deleted. */
  private static final List<SwitchAction> UNREADABLE =
      SwitchAction.of(List.of(new Action.Output(Ports.NORMAL)));

  private final OpenFlowSwitch bridge;
  private final ThreadPoolExecutor thread;

  /** The flows that we have deleted, until the switch reports their removal. */
  private final Set<SwitchFlow.Key> deleted = ConcurrentHashMap.newKeySet();

  /** True if a flow has been lost since the tables were last read. */
  private final AtomicBoolean hasLoss = new AtomicBoolean();

  // OpenFlow tells adding a group or meter from modifying it. Only the thread uses these.
  private final Set<Long> groups = new HashSet<>();
  private final Set<Long> meters = new HashSet<>();
  private long generation;

  TableChannel(OpenFlowSwitch bridge, String name) {
    this.bridge = bridge;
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
  CompletableFuture<Long> standBy() {
    return call(
        () -> {
          long seen = bridge.generation().orElse(0);
          while (!bridge.requestRole(ControllerRole.SLAVE, seen)) {
            seen = bridge.generation().orElse(0);
          }
          return seen;
        });
  }

  CompletableFuture<Boolean> becomeMaster(long granted) {
    return call(
        () -> {
          generation = granted;
          return bridge.requestRole(ControllerRole.MASTER, granted);
        });
  }

  CompletableFuture<Entries> read() {
    return call(
        () -> {
          SwitchTables tables = readTables();
          List<Flow> flows = new ArrayList<>();
          List<Change> foreign = new ArrayList<>();
          for (SwitchFlow each : tables.flows()) {
            each.flow()
                .or(() -> each.doing(UNREADABLE).flow())
                .ifPresentOrElse(flows::add, () -> foreign.add(delete(each)));
          }
          bridge.apply(foreign);
          return new Entries(
              tables.groups().stream().map(TableChannel::group).toList(),
              flows,
              tables.meters().stream().map(TableChannel::meter).toList());
        });
  }

  private SwitchTables readTables() {
    hasLoss.set(false);
    SwitchTables tables = bridge.readTables();
    deleted.clear();
    groups.clear();
    meters.clear();
    tables.groups().forEach(each -> groups.add(each.id()));
    tables.meters().forEach(each -> meters.add(each.id()));
    return tables;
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

  /** True if nobody has taken the master role, and the bridge has exactly these entries. */
  CompletableFuture<Boolean> holds(Entries desired) {
    return call(
        () ->
            bridge.generation().orElse(0) == generation
                && FlowSync.diff(
                        readTables(), reporting(desired), unlearned(desired), OpenFlowVersion.V13)
                    .stream()
                    .allMatch(TableChannel::isExpiry));
  }

  /** Everything but the flows that the switch has learned by these entries. */
  private static Scope unlearned(Entries desired) {
    Set<Long> cookies = new HashSet<>();
    for (Flow flow : desired.flows()) {
      for (Action action : flow.actions()) {
        if (action instanceof Action.Learn learn) {
          cookies.add(learn.template().cookie());
        }
      }
    }
    return Scope.of(cookie -> !cookies.contains(cookie), _ -> true, _ -> true);
  }

  private static boolean isExpiry(Change change) {
    return change instanceof Change.AddFlow(SwitchFlow flow)
        && flow.idleTimeoutS() + flow.hardTimeoutS() > 0;
  }

  private static SwitchTables reporting(Entries entries) {
    SwitchTables plain = SwitchTables.of(entries);
    return new SwitchTables(
        plain.groups(),
        plain.meters(),
        plain.flows().stream().map(SwitchFlow::reportingRemoval).toList());
  }

  CompletableFuture<Void> apply(Update update) {
    return run(() -> bridge.apply(changes(update), update.staleCookies()));
  }

  private List<Change> changes(Update update) {
    SwitchTables add = reporting(update.add());
    SwitchTables remove = SwitchTables.of(update.remove());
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
  boolean isFirstLoss(FlowRemoved removed) {
    return removed.reason() >= DELETED
        && !deleted.remove(removed.flow().key())
        && hasLoss.compareAndSet(false, true);
  }

  /** A frame may be lost, as on any link. */
  void send(int inPort, List<Action> actions, byte[] frame) {
    if (thread.getQueue().size() < FRAMES_WAITING_MAX) {
      var out = new OpenFlowSwitch.FrameOut(inPort, SwitchAction.of(actions), Bytes.of(frame));
      var _ =
          run(
              () -> {
                var _ = bridge.packetsOut(List.of(out));
              });
    }
  }

  void flush(int zone) {
    var _ = run(() -> bridge.flushConnections(zone));
  }

  private CompletableFuture<Void> run(Runnable task) {
    return call(() -> {
          task.run();
          return true;
        })
        .thenRun(() -> {});
  }

  private <T> CompletableFuture<T> call(Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(task, thread);
    } catch (RejectedExecutionException e) {
      bridge.close();
      return CompletableFuture.failedFuture(new OpenFlowException("the connection was closed", e));
    }
  }

  /** The calls that wait fail, once the connection is closed too. */
  void close() {
    thread.shutdown();
  }
}
