package io.quorate.ovs.controller;

import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.controller.UpdateOrder;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Ports;
import io.quorate.ovs.openflow.Bytes;
import io.quorate.ovs.openflow.Change;
import io.quorate.ovs.openflow.FlowSync;
import io.quorate.ovs.openflow.OpenFlowException;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.OpenFlowVersion;
import io.quorate.ovs.openflow.SwitchAction;
import io.quorate.ovs.openflow.SwitchFeatures;
import io.quorate.ovs.openflow.SwitchFlow;
import io.quorate.ovs.openflow.SwitchListener;
import io.quorate.ovs.openflow.SwitchListener.FlowRemoved;
import io.quorate.ovs.openflow.SwitchListener.PortChange;
import io.quorate.ovs.openflow.SwitchPort;
import io.quorate.ovs.openflow.SwitchTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Passes one switch's events to the controller and installs the controller's updates.
 *
 * <p>An audit reads the whole switch and repairs it. It runs after a reconnection, when somebody
 * else deletes a flow, and periodically, because no message reports an added flow or a deleted
 * meter.
 */
final class ManagedSwitch implements SwitchListener {
  private static final long AUDIT_INTERVAL_NS = 2_000_000_000;

  /** Large tables are audited less often: the pause is at least this many times the audit. */
  private static final int AUDIT_PAUSE_FACTOR = 20;

  /** OFPRR_DELETE; lower reasons are time-outs (OpenFlow 1.3.5, 7.4.2). */
  private static final int DELETED = 2;

  private volatile Switch of;
  private final OpenFlowController owner;
  private final OpenFlowSwitch connection;
  private final SwitchChannel channel;
  private final AtomicBoolean auditQueued = new AtomicBoolean();

  /** Updates that are queued or being installed. */
  private final AtomicInteger pendingUpdates = new AtomicInteger();

  /** Flow-removed messages that our own deletions will cause. */
  private final AtomicLong ownDeletions = new AtomicLong();

  private final AtomicLong packetIns = new AtomicLong();
  private final AtomicLong changes = new AtomicLong();
  private volatile long nextAuditNs = System.nanoTime();
  private volatile boolean synced;

  /** An audit has installed all steps before this one. Only the channel's thread uses it. */
  private long auditedStep;

  private volatile String lastFailure = "";
  private volatile String error = "";

  ManagedSwitch(Switch of, OpenFlowController owner, OpenFlowSwitch connection) {
    this.of = of;
    this.owner = owner;
    this.connection = connection;
    this.channel = new SwitchChannel(of.name(), connection);
  }

  void start() {
    connection.listen(this);
    if (!connection.isConnected()) {
      owner.outOfStep(of.name());
    }
    requestAudit();
  }

  /** Takes a changed list of ports. */
  void describeAs(Switch changed) {
    of = changed;
  }

  SwitchChannel channel() {
    return channel;
  }

  SwitchStatus status() {
    boolean connected = connection.isConnected();
    return new SwitchStatus(
        of.name(),
        connected,
        connected && synced && !owner.withholdsFrom(of.name()) && pendingUpdates.get() == 0,
        packetIns.get(),
        changes.get(),
        error);
  }

  @Override
  public void connected(SwitchFeatures features) {
    requestAudit();
  }

  @Override
  public void disconnected(String reason) {
    synced = false;
    submit(() -> owner.outOfStep(of.name()));
    owner.log(of.name() + " is disconnected: " + reason);
  }

  @Override
  public void portChanged(PortChange change, SwitchPort port) {
    submit(() -> reportPort(port.number(), change != PortChange.DELETED && owner.isLive(of, port)));
  }

  @Override
  public void packetIn(SwitchListener.PacketIn packet) {
    if (!channel.isCongested() && hasPort(packet.inPort())) {
      packetIns.incrementAndGet();
      byte[] frame = packet.frame().toArray();
      submit(
          () ->
              owner.handle(
                  (apps, nowNs) ->
                      apps.packetIn(
                          of.name(),
                          packet.inPort(),
                          packet.tunnel(),
                          packet.table(),
                          frame,
                          nowNs)));
    }
  }

  @Override
  public void flowRemoved(FlowRemoved removed) {
    if (removed.reason() >= DELETED && ownDeletions.getAndUpdate(n -> Math.max(0, n - 1)) == 0) {
      synced = false;
      requestAudit();
    }
  }

  /** Waits for the connection; false if its time-out passes first. */
  boolean awaitConnected() {
    try {
      connection.awaitConnected();
      return true;
    } catch (OpenFlowException unreachable) {
      return false;
    }
  }

  /** Asks the switch for its ports, and reports for each number whether the port is up. */
  void readPorts(BiConsumer<Integer, Boolean> report) {
    List<Integer> up =
        connection.ports().stream()
            .filter(port -> owner.isLive(of, port))
            .map(SwitchPort::number)
            .toList();
    of.ports().forEach(port -> report.accept(port.number(), up.contains(port.number())));
  }

  private boolean hasPort(int number) {
    return of.ports().stream().anyMatch(each -> each.number() == number);
  }

  private void reportPort(int number, boolean up) {
    if (hasPort(number)) {
      owner.handle((apps, nowNs) -> apps.portStatus(of.name(), number, up, nowNs));
    }
  }

  void send(PacketOut packet) {
    packetOut(Ports.NONE, List.of(new Action.Output(packet.port())), packet.frame());
  }

  void send(Command command) {
    switch (command) {
      case Command.Resubmit again -> packetOut(again.inPort(), again.actions(), again.frame());
      case Command.FlushZone(String _, int zone) -> submit(() -> connection.flushConnections(zone));
    }
  }

  private void packetOut(int inPort, List<Action> actions, byte[] frame) {
    if (!channel.isCongested()) {
      OpenFlowSwitch.FrameOut out =
          new OpenFlowSwitch.FrameOut(inPort, SwitchAction.of(actions), Bytes.of(frame));
      // A lost packet-out is a lost frame, which hosts retry.
      submit(
          () -> {
            var _ = connection.packetsOut(List.of(out));
          });
    }
  }

  /** Sends a step as one bundle. The future gives the number of changes. */
  CompletableFuture<Integer> install(UpdateOrder.Step step) {
    pendingUpdates.incrementAndGet();
    return channel.submit(
        () -> {
          try {
            if (step.number() < auditedStep) {
              return 0; // It would take the switch back to an older state.
            }
            Update update = step.update();
            int count = apply(UpdateTranslator.of(update, connection), update.staleCookies());
            if (step.awaited()) {
              owner.confirmed(step);
            }
            return count;
          } catch (OpenFlowException e) {
            failed(e);
            throw e;
          } finally {
            pendingUpdates.decrementAndGet();
          }
        });
  }

  private int apply(List<Change> bundle, List<Long> staleCookies) {
    ownDeletions.addAndGet(bundle.stream().filter(Change.DeleteFlow.class::isInstance).count());
    connection.apply(bundle, staleCookies);
    changes.addAndGet(bundle.size());
    return bundle.size();
  }

  void auditIfDue() {
    if (System.nanoTime() - nextAuditNs > 0) {
      requestAudit();
    }
  }

  private void requestAudit() {
    if (connection.isConnected() && auditQueued.compareAndSet(false, true)) {
      submit(this::audit);
    }
  }

  private void audit() {
    long startNs = System.nanoTime();
    nextAuditNs = startNs + AUDIT_INTERVAL_NS;
    auditQueued.set(false);
    readPorts(this::reportPort);
    SwitchTables installed = connection.readTables();
    OpenFlowController.Target target =
        owner.target(of.name(), UpdateTranslator.entries(installed), synced);
    UpdateOrder.Step sync = target.sync();
    if (sync == null && pendingUpdates.get() > 0) {
      return; // The differences are already queued.
    }
    List<Change> repairs =
        new ArrayList<>(
            FlowSync.diff(
                installed,
                UpdateTranslator.tables(target.entries()),
                target.scope(),
                OpenFlowVersion.V13));
    repairs.removeIf(change -> synced && isExpired(change));
    // The switch may have learned more since its tables were read.
    List<Long> staleCookies = sync == null ? List.of() : sync.update().staleCookies();
    if (apply(repairs, staleCookies) > 0 || !synced) {
      owner.log(
          of.name()
              + " is synchronised: "
              + repairs.size()
              + (repairs.size() == 1 ? " change" : " changes"));
    }
    if (sync != null) {
      auditedStep = sync.number();
      owner.confirmed(sync);
    }
    ownDeletions.set(0);
    lastFailure = "";
    synced = true;
    error = "";
    long endNs = System.nanoTime();
    nextAuditNs = endNs + Math.max(AUDIT_INTERVAL_NS, AUDIT_PAUSE_FACTOR * (endNs - startNs));
  }

  /** A flow with a time-out is meant to disappear. */
  private static boolean isExpired(Change change) {
    return change instanceof Change.AddFlow(SwitchFlow flow)
        && flow.idleTimeoutS() + flow.hardTimeoutS() > 0;
  }

  private void submit(Runnable message) {
    var _ =
        channel
            .submit(
                () -> {
                  message.run();
                  return true;
                })
            .exceptionally(
                failure -> {
                  failed(Objects.requireNonNullElse(failure.getCause(), failure));
                  return false;
                });
  }

  /**
   * Retries at once. A single rejection may only mean that somebody else changed the switch
   * meanwhile, for example deleted a meter; it is an error when it repeats.
   */
  private void failed(Throwable failure) {
    String message =
        failure instanceof OpenFlowException
            ? String.valueOf(failure.getMessage())
            : failure.toString();
    boolean repeated = message.equals(lastFailure);
    synced = false;
    owner.outOfStep(of.name());
    nextAuditNs = System.nanoTime() + (lastFailure.isEmpty() ? 0 : AUDIT_INTERVAL_NS);
    lastFailure = message;
    error = repeated && OpenFlowController.isRejection(failure) ? message : "";
    if (!repeated) {
      owner.log(of.name() + ": " + message);
    }
  }
}
