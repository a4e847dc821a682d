package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.sim.HostNode;
import io.quorate.sim.nodes.SimulatedLoop;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A machine whose Open vSwitch dials every controller, and grants OpenFlow roles to them. */
final class BridgeMachine implements DaemonFaults {
  private static final long REDIAL_NS = RunScope.SECOND;

  final String name;
  final BridgeDatapath datapath;
  final OwnerCheck owners;
  final BridgeBfd bfd;
  private final RunScope scope;
  private final HostNode host;
  private final Streams streams;
  private final List<ControllerMachine> controllers;
  private final SeededRandom random;
  private final Map<ControllerMachine, BridgeSession> sessions = new LinkedHashMap<>();
  private SimulatedLoop loop;
  private boolean isCut;
  private long delayNs;

  /** Of the last master role granted; 0 if there was none since the start. */
  private long generation;

  private long interfaceChanges;
  private long wipes;

  BridgeMachine(
      RunScope scope,
      HostNode host,
      Streams streams,
      List<ControllerMachine> controllers,
      CommitLog log) {
    this.name = host.host().attachedTo();
    this.scope = scope;
    this.host = host;
    this.streams = streams;
    this.controllers = controllers;
    this.random = scope.random("bridge/" + name);
    this.owners = new OwnerCheck(scope, log, name);
    this.loop = new SimulatedLoop(scope.simulator);
    this.bfd = new BridgeBfd(scope, this, host);
    this.datapath =
        new BridgeDatapath(
            scope,
            host,
            bfd,
            (frame, about) -> sessions.values().forEach(each -> each.packetIn(frame, about)));
  }

  void start() {
    bfd.start(loop, random);
    controllers.forEach(this::dialLater);
  }

  private void dialLater(ControllerMachine controller) {
    loop.after(
        random.nextLong(REDIAL_NS),
        () -> {
          BridgeSession earlier = sessions.get(controller);
          if ((earlier == null || !earlier.isOpen()) && !isCut && controller.acceptsSwitches()) {
            dial(controller);
          }
          dialLater(controller);
        });
  }

  private void dial(ControllerMachine controller) {
    Streams.End end =
        streams.connect(
            new Streams.Party(host, loop),
            controller.party(),
            () -> delayNs + controller.delayNs());
    controller.accepted(end.peer());
    BridgeSession session = new BridgeSession(scope, this, controller, end);
    sessions.put(controller, session);
    String datapathId = String.format(Locale.ROOT, "%016x", host.mac());
    session.greet(new SwitchRecord(name, datapathId, host.host().ip(), false));
  }

  /** True if a controller's connection is open, and has the master role. */
  boolean isDrivenBy(String controller) {
    return sessions.entrySet().stream()
        .anyMatch(each -> each.getKey().name.equals(controller) && each.getValue().isMaster());
  }

  long generation() {
    return generation;
  }

  /** As Open vSwitch: refuses an earlier generation, and makes the former master a slave. */
  boolean grantMaster(BridgeSession asking, long asked) {
    if (asked < generation) {
      return false;
    }
    generation = asked;
    sessions.values().stream().filter(each -> !each.equals(asking)).forEach(BridgeSession::demote);
    return true;
  }

  /** Adds or changes an interface. */
  void attach(InterfaceRecord described, Consumer<byte[]> wire) {
    datapath.put(described, wire);
    report(described.name(), described);
  }

  void detach(String interfaceName) {
    datapath.remove(interfaceName);
    report(interfaceName, null);
  }

  private void report(String interfaceName, @Nullable InterfaceRecord changed) {
    interfaceChanges++;
    sessions.values().forEach(each -> each.interfaceChanged(interfaceName, changed));
  }

  /** How often an interface has come, changed or gone. */
  long interfaceChanges() {
    return interfaceChanges;
  }

  /** How often it has lost its flows. */
  long wipes() {
    return wipes;
  }

  @Override
  public void crash() {
    loop.close();
    sessions.values().forEach(each -> each.end().drop());
    datapath.setForwarding(false);
    datapath.pipeline.clear();
    wipes++;
  }

  @Override
  public void restart() {
    loop = new SimulatedLoop(scope.simulator);
    generation = 0;
    owners.restarted();
    datapath.setForwarding(true);
    start();
  }

  @Override
  public void reboot() {
    sessions.values().forEach(each -> each.end().close());
    crash();
    restart();
  }

  @Override
  public void pause() {
    loop.setPaused(true);
    datapath.setForwarding(false);
  }

  @Override
  public void resume() {
    bfd.expire();
    loop.setPaused(false);
    datapath.setForwarding(true);
  }

  @Override
  public void drift(double factor, boolean on) {}

  @Override
  public void cutController(boolean on) {
    isCut = on;
    if (on) {
      sessions.values().forEach(each -> each.end().close());
    }
  }

  @Override
  public void delayController(long changeNs) {
    delayNs += changeNs;
  }

  /** As {@code ovs-ofctl del-flows}. */
  @Override
  public void wipeFlows() {
    datapath.pipeline.delete(0, 0);
    wipes++;
    sessions.values().forEach(BridgeSession::tablesChanged);
  }

  @Override
  public String toString() {
    return name;
  }
}
