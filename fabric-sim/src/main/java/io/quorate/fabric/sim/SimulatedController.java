package io.quorate.fabric.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Latency;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Output;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.controller.UpdateOrder;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.link.LatencyDraw;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.sim.ControllerListener.Message;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Drives a {@link Controller} in virtual time, over one {@link ControllerChannel} per switch. */
public final class SimulatedController implements SwitchControl {

  /** From the end of a cut, a restart or the loss of all entries to a new connection. */
  private static final long RECONNECT_NS = 50_000_000;

  private static final int WARNINGS_MAX = 10;

  private static final class Session {
    final SwitchNode node;
    final ControllerChannel channel;
    int cuts;

    /** True once the controller has read the switch's tables on the current connection. */
    boolean synced;

    Session(SwitchNode node, ControllerChannel channel) {
      this.node = node;
      this.channel = channel;
    }
  }

  private final Simulator simulator;
  private final SeededRandom random;
  private final Latency latency;
  private final Controller controller;
  private final UpdateOrder order;
  private final Consumer<String> problems;
  private final Map<String, Session> sessions = new LinkedHashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private ControllerListener listener = (_, _, _) -> {};
  private long timerNs = Long.MAX_VALUE;

  /**
   * A controller without switches yet.
   *
   * @param problems is told when an app fails or entries cannot be installed
   */
  public SimulatedController(
      Simulator simulator,
      SeededRandom random,
      Latency latency,
      Controller controller,
      Consumer<String> problems) {
    this.simulator = simulator;
    this.random = random;
    this.latency = latency;
    this.controller = controller;
    this.problems = problems;
    this.order = new UpdateOrder(controller);
    controller.enableCommands();
  }

  public void watch(ControllerListener watcher) {
    listener = watcher;
  }

  @Override
  public void manage(SwitchNode node) {
    LatencyDraw draw = LatencyDraw.of(latency, random.split("controller/" + node.name()));
    sessions.put(node.name(), new Session(node, new ControllerChannel(simulator, node, draw)));
  }

  /** Switches are connected and have their entries at time 0, as in a Paxos fabric. */
  @Override
  public void installAll() {
    for (Session session : sessions.values()) {
      session.channel.open();
      session.synced = true;
      installAtOnce(order.sync(session.node.name(), Entries.of(session.node.pipeline())));
    }
    setTimer();
  }

  /**
   * Gives the controller a changed configuration; the differences travel over the channels.
   *
   * @throws io.quorate.fabric.file.BadFile if it is wrong; nothing changes then
   */
  public void reconfigure(Fabric changed) {
    reload(changed, () -> {});
  }

  /** As {@link #reconfigure}; switches come and go once the controller has accepted the change. */
  void reload(Fabric changed, Runnable rewire) {
    Output output = controller.reconfigure(changed, simulator.nowNs());
    rewire.run();
    send(output);
  }

  void connectSoon(SwitchNode node) {
    Session session = session(node.name());
    simulator.at(simulator.nowNs() + RECONNECT_NS, () -> connect(session));
  }

  /** Forgets a switch that was removed. */
  void release(SwitchNode node) {
    Session session = Objects.requireNonNull(sessions.remove(node.name()));
    session.cuts++;
    session.channel.close();
    node.pipeline().clear();
  }

  /** The first distinct warnings of the apps, such as a full DHCP pool. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** True if all switches are connected and no message is in flight. */
  public boolean isIdle() {
    return sessions.values().stream().allMatch(session -> session.channel.isIdle());
  }

  @Override
  public void packetIn(SwitchNode node, byte[] frame, PacketIn about) {
    // By default OpenFlow 1.3 does not report packets that dec_ttl drops.
    if (about.reason() != PacketIn.INVALID_TTL && !session(node.name()).channel.isCongested()) {
      report(
          node,
          Message.PACKET_IN,
          () -> PacketText.of(frame),
          () ->
              controller.packetIn(
                  node.name(),
                  about.inPort(),
                  about.tunnel(),
                  about.table(),
                  frame,
                  simulator.nowNs()));
    }
  }

  /** Handles a packet-in at once, and leaves the packet-outs and commands to the caller. */
  public Output trace(SwitchNode node, byte[] frame, PacketIn about) {
    Output output =
        controller.packetIn(
            node.name(), about.inPort(), about.tunnel(), about.table(), frame, simulator.nowNs());
    collectMessages(output);
    order.submit(output.updates()).forEach(this::installAtOnce);
    setTimer();
    return output;
  }

  @Override
  public void portChanged(SwitchNode node, int port, boolean up) {
    report(
        node,
        Message.PORT_STATUS,
        () -> "port " + port + (up ? " up" : " down"),
        () -> controller.portStatus(node.name(), port, up, simulator.nowNs()));
  }

  @Override
  public void flowRemoved(SwitchNode node, Flow flow) {
    report(
        node,
        Message.FLOW_REMOVED,
        flow::toString,
        () -> controller.flowRemoved(node.name(), flow, simulator.nowNs()));
  }

  @Override
  public void wiped(SwitchNode node) {
    cut(node, true);
    cut(node, false);
  }

  @Override
  public void crashed(SwitchNode node) {
    node.pipeline().clear();
    cut(node, true);
  }

  @Override
  public void restarted(SwitchNode node) {
    cut(node, false);
  }

  @Override
  public void resumed(SwitchNode node) {
    session(node.name()).channel.resume();
  }

  @Override
  public void cut(SwitchNode node, boolean on) {
    Session session = session(node.name());
    session.cuts += on ? 1 : -1;
    if (on) {
      session.channel.close();
      session.synced = false;
      order.disconnected(node.name()).forEach(this::send);
    } else {
      connectSoon(node);
    }
  }

  @Override
  public void delay(SwitchNode node, long changeNs) {
    session(node.name()).channel.delay(changeNs);
  }

  /** The switch reports its ports and tables, and the controller sends what differs. */
  private void connect(Session session) {
    if (session.cuts > 0 || session.channel.isOpen()) {
      return;
    }
    SwitchNode node = session.node;
    Map<Integer, Boolean> ports = new LinkedHashMap<>();
    node.description()
        .ports()
        .forEach(port -> ports.put(port.number(), node.isLive(port.number())));
    Entries installed = Entries.of(node.pipeline());
    session.channel.open();
    session.channel.toController(
        () -> {
          listener.arrived(
              node.name(), Message.CONNECT, () -> installed.flows().size() + " entries");
          ports.forEach(
              (port, up) -> send(controller.portStatus(node.name(), port, up, simulator.nowNs())));
          session.synced = true;
          send(order.sync(node.name(), installed));
        });
  }

  private void report(
      SwitchNode node, Message kind, Supplier<String> description, Supplier<Output> event) {
    session(node.name())
        .channel
        .toController(
            () -> {
              listener.arrived(node.name(), kind, description);
              send(event.get());
            });
  }

  private void collectMessages(Output output) {
    output.problems().forEach(problems);
    output.warnings().stream().limit(WARNINGS_MAX - warnings.size()).forEach(warnings::add);
  }

  private void send(Output output) {
    collectMessages(output);
    order.submit(output.updates()).forEach(this::send);
    controller.takeCommands().forEach(this::send);
    output.packetOuts().forEach(this::send);
    setTimer();
  }

  private void send(UpdateOrder.Step step) {
    Session session = session(step.update().switchName());
    if (session.synced && (step.awaited() || !step.update().isEmpty())) {
      session.channel.toSwitch(
          () -> {
            install(session, step.update());
            if (step.awaited()) {
              session.channel.toController(() -> order.confirmed(step).forEach(this::send));
            }
          });
    }
  }

  private void installAtOnce(UpdateOrder.Step step) {
    install(session(step.update().switchName()), step.update());
    order.confirmed(step).forEach(this::installAtOnce);
  }

  private void send(PacketOut out) {
    Session session = session(out.switchName());
    if (session.synced && session.node.lane(out.port()) != null) {
      session.channel.toSwitch(
          () -> {
            listener.arrived(
                out.switchName(), Message.PACKET_OUT, () -> PacketText.of(out.frame()));
            session.node.output(out.port(), out.frame());
          });
    }
  }

  private void send(Command command) {
    Session session = session(command.switchName());
    if (session.synced) {
      session.channel.toSwitch(() -> carryOut(session.node, command));
    }
  }

  private void carryOut(SwitchNode node, Command command) {
    switch (command) {
      case Command.Resubmit(String name, int inPort, TunnelKey tunnel, int table, byte[] frame) -> {
        listener.arrived(name, Message.PACKET_OUT, () -> PacketText.of(frame));
        node.pipeline().process(frame, inPort, tunnel, table, simulator.nowNs());
        node.drainEmitted();
      }
      case Command.FlushZone(String _, int zone) -> node.pipeline().flushConnections(zone);
    }
  }

  private void install(Session session, Update update) {
    listener.arrived(
        update.switchName(),
        Message.BUNDLE,
        () ->
            "+" + update.add().flows().size() + " -" + update.remove().flows().size() + " entries");
    try {
      update.applyTo(session.node.pipeline(), simulator.nowNs());
    } catch (IllegalStateException full) {
      problems.accept(update.switchName() + ": " + full.getMessage());
    }
  }

  private void setTimer() {
    long dueNs = Math.max(controller.nextDeadlineNs(), simulator.nowNs() + 1);
    if (dueNs < timerNs) {
      timerNs = dueNs;
      simulator.at(
          dueNs,
          () -> {
            if (timerNs == dueNs) {
              timerNs = Long.MAX_VALUE;
              send(controller.advance(dueNs));
            }
          });
    }
  }

  private Session session(String switchName) {
    return Objects.requireNonNull(sessions.get(switchName), switchName);
  }
}
