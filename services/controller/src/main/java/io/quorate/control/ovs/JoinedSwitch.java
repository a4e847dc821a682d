package io.quorate.control.ovs;

import io.quorate.control.core.ControlCore;
import io.quorate.control.core.SwitchConnection;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Ownership;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.ovsdb.OvsdbInterface;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The two connections of a switch, for as long as both last. */
final class JoinedSwitch implements SwitchConnection {

  private static final int FRAME_BYTES_MIN = 60;

  private final String controller;
  private final ControlCore core;
  private final DatabaseSide database;
  private final BridgeSide bridge;
  private final SwitchIdentity identity;
  private final PortJoin ports;

  private long masterGeneration;
  private boolean isOpen = true;

  JoinedSwitch(String controller, ControlCore core, DatabaseSide database, BridgeSide bridge) {
    this.controller = controller;
    this.core = core;
    this.database = database;
    this.bridge = bridge;
    this.identity = database.identity();
    this.ports = new PortJoin(identity, bridge::port);
  }

  void start() {
    database.joined = this;
    bridge.joined = this;
    for (OvsdbInterface each : database.interfaces.values()) {
      ports.interfaceChanged(each.name(), each, (_, _) -> {});
      DeviceRepair.advance(identity, each, database.database);
    }
    core.connected(this, identity.described(), ports.records());
  }

  String name() {
    return identity.name();
  }

  BridgeSide bridge() {
    return bridge;
  }

  boolean isOpen() {
    return isOpen;
  }

  void interfaceChanged(String name, @Nullable OvsdbInterface now) {
    ports.interfaceChanged(name, now, this::report);
    if (now != null) {
      DeviceRepair.advance(identity, now, database.database);
    }
  }

  void portChanged(int number) {
    ports.portChanged(number, this::report);
  }

  private void report(String name, @Nullable InterfaceRecord now) {
    core.interfaceChanged(this, name, now);
  }

  void packetIn(SwitchListener.PacketIn packet) {
    core.packetIn(this, packet.inPort(), packet.tunnel(), packet.table(), packet.frame().toArray());
  }

  /** See {@link Greetings}. */
  boolean mustGreet() {
    return identity.userspace() && ports.tunnel() != 0 && isInCharge();
  }

  private boolean isInCharge() {
    return isOpen
        && core.records()
            .find(Ownership.class, Ownership.key(name()))
            .filter(owner -> owner.synced() && owner.controller().equals(controller))
            .isPresent();
  }

  void flowLost() {
    core.tablesChanged(this);
  }

  /** Sends an empty frame in no network; false if the address is its own. */
  boolean greet(String address) {
    if (address.equals(identity.described().tunnelIp())) {
      return false;
    }
    long destination = Integer.toUnsignedLong(Ipv4Address.parse(address));
    Action aim = new Action.SetField(Field.TUN_DST, destination, Field.TUN_DST.ones());
    bridge.tables.send(
        Ports.NONE, List.of(aim, new Action.Output(ports.tunnel())), new byte[FRAME_BYTES_MIN]);
    return true;
  }

  @Override
  public CompletableFuture<Long> generation() {
    return bridge.tables.standBy();
  }

  @Override
  public CompletableFuture<Boolean> becomeMaster(long generation) {
    masterGeneration = generation;
    return bridge.tables.becomeMaster(generation);
  }

  @Override
  public CompletableFuture<Void> watch(List<String> addresses) {
    long granted = masterGeneration;
    return bridge.tables.inTurn(() ->
        BfdPorts.keep(
            database.database,
            identity,
            addresses,
            () -> bridge.bridge.generation().orElse(0) == granted));
  }

  @Override
  public CompletableFuture<Entries> read(Entries expected) {
    return bridge.tables.read(expected);
  }

  @Override
  public CompletableFuture<Void> apply(Update update) {
    return bridge.tables.apply(update);
  }

  @Override
  public void send(PacketOut packet) {
    bridge.tables.send(packet);
  }

  @Override
  public void run(Command command) {
    bridge.tables.run(command);
  }

  @Override
  public void close() {
    if (isOpen) {
      isOpen = false;
      database.database.close();
      bridge.close();
      core.disconnected(this);
    }
  }
}
