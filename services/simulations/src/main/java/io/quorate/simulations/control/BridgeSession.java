package io.quorate.simulations.control;

import io.quorate.control.core.ControlCore;
import io.quorate.control.core.SwitchConnection;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connection between a bridge and one controller: the controller's calls, and the answers. */
final class BridgeSession implements SwitchConnection {

  /** A connection begins as {@code EQUAL}, which may change the tables as a master may. */
  private enum OpenFlowRole {
    EQUAL,
    MASTER,
    SLAVE
  }

  private static final long NO_READ = -1;

  private final RunScope scope;
  private final BridgeMachine bridge;
  private final String controller;
  private final ControlCore core;
  private final Streams.End atBridge;
  private final Streams.End atController;
  private final List<CompletableFuture<?>> unanswered = new ArrayList<>();
  private OpenFlowRole role = OpenFlowRole.EQUAL;
  private long roleGeneration;

  /** The next read is the first in this role, and no audit. */
  private boolean isRoleNew;

  /** The bridge's count of changes when its tables were read, until the next update. */
  private long interfaceChangesAtRead = NO_READ;

  BridgeSession(
      RunScope scope, BridgeMachine bridge, ControllerMachine controller, Streams.End atBridge) {
    this.scope = scope;
    this.bridge = bridge;
    this.controller = controller.name;
    this.core = controller.core();
    this.atBridge = atBridge;
    this.atController = atBridge.peer();
  }

  // ---------------------------------------------------------------- at the bridge

  Streams.End end() {
    return atBridge;
  }

  boolean isOpen() {
    return atBridge.isOpen();
  }

  boolean isMaster() {
    return role == OpenFlowRole.MASTER && atBridge.isOpen() && atController.isOpen();
  }

  void greet(SwitchRecord described) {
    List<InterfaceRecord> interfaces = bridge.datapath.interfaces();
    atBridge.send(() -> {
      atController.onClose(this::closed);
      core.connected(this, described, interfaces);
    });
  }

  void interfaceChanged(String name, @Nullable InterfaceRecord changed) {
    atBridge.send(() -> core.interfaceChanged(this, name, changed));
  }

  void packetIn(byte[] frame, PacketIn about) {
    if (role != OpenFlowRole.SLAVE) {
      atBridge.send(
          () -> core.packetIn(this, about.inPort(), about.tunnel(), about.table(), frame));
    }
  }

  void tablesChanged() {
    atBridge.send(() -> core.tablesChanged(this));
  }

  void demote() {
    if (role == OpenFlowRole.MASTER) {
      role = OpenFlowRole.SLAVE;
      tablesChanged();
    }
  }

  private boolean requestMaster(long generation) {
    boolean isGranted = bridge.grantMaster(this, generation);
    if (isGranted) {
      role = OpenFlowRole.MASTER;
      roleGeneration = generation;
      isRoleNew = true;
    } else {
      scope.count(Figure.FENCED);
    }
    String verb = isGranted ? "grants " : "refuses ";
    scope.note(bridge.name, () -> verb + controller + " the master role, generation " + generation);
    return isGranted;
  }

  /** Empty for a controller that has lost its role. */
  private Optional<Entries> dump() {
    Entries entries = Entries.of(bridge.datapath.pipeline);
    if (isRoleNew) {
      isRoleNew = false;
      scope.count(Figure.RESYNCS, entries.flows().isEmpty() ? 0 : 1);
      interfaceChangesAtRead = bridge.interfaceChanges();
    }
    return Optional.of(entries).filter(_ -> role == OpenFlowRole.MASTER);
  }

  private void install(Update update) {
    scope.note(
        bridge.name,
        () ->
            "%s adds %s flows and deletes %s"
                .formatted(
                    controller, update.add().flows().size(), update.remove().flows().size()));
    bridge.owners.changedBy(controller);
    if (interfaceChangesAtRead == bridge.interfaceChanges()) {
      bridge.owners.resynced(controller, roleGeneration, update, bridge.datapath.interfaces());
    }
    interfaceChangesAtRead = NO_READ;
    update.applyTo(bridge.datapath.pipeline, scope.nowNs());
    scope.digest(bridge.name + " " + update);
  }

  private void carryOut(Command command) {
    switch (command) {
      case Command.Resubmit(String _, int inPort, TunnelKey tunnel, int table, byte[] frame) ->
          bridge.datapath.process(frame, inPort, tunnel, table);
      case Command.FlushZone(String _, int zone) -> bridge.datapath.pipeline.flushConnections(zone);
    }
  }

  // ---------------------------------------------------------------- at the controller

  @Override
  public CompletableFuture<Long> generation() {
    return call(bridge::generation);
  }

  @Override
  public CompletableFuture<Boolean> becomeMaster(long generation) {
    return call(() -> requestMaster(generation));
  }

  @Override
  public CompletableFuture<Entries> read(Entries expected) {
    return call(this::dump)
        .thenApply(entries ->
            entries.orElseThrow(() -> new IllegalStateException("it has another master")));
  }

  @Override
  public CompletableFuture<Void> apply(Update update) {
    return asMaster(() -> install(update));
  }

  @Override
  public CompletableFuture<Void> watch(List<String> addresses) {
    return asMaster(() -> bridge.bfd.keep(addresses));
  }

  private CompletableFuture<Void> asMaster(Runnable change) {
    return call(
            () -> {
              if (role == OpenFlowRole.SLAVE) {
                scope.count(Figure.FENCED);
              } else {
                change.run();
              }
              return role != OpenFlowRole.SLAVE;
            })
        .thenAccept(isDone -> {
          if (!isDone) {
            throw new IllegalStateException("the switch refuses a slave");
          }
        });
  }

  @Override
  public void send(PacketOut packet) {
    unlessSlave(() -> bridge.datapath.output(packet.port(), packet.frame()));
  }

  @Override
  public void run(Command command) {
    unlessSlave(() -> carryOut(command));
  }

  @Override
  public void close() {
    atController.close();
  }

  private void unlessSlave(Runnable action) {
    atController.send(() -> {
      if (role != OpenFlowRole.SLAVE) {
        action.run();
      }
    });
  }

  private <T> CompletableFuture<T> call(Supplier<T> request) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    unanswered.removeIf(CompletableFuture::isDone);
    unanswered.add(answer);
    atController.send(() -> {
      T value = request.get();
      atBridge.send(() -> answer.complete(value));
    });
    if (!atController.isOpen()) {
      failAll();
    }
    return answer;
  }

  private void closed() {
    failAll();
    core.disconnected(this);
  }

  private void failAll() {
    unanswered.forEach(
        each -> each.completeExceptionally(new IllegalStateException("the connection has ended")));
  }
}
