package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Latency;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.EventLoop;
import io.quorate.fabric.controller.ManagedSwitches;
import io.quorate.fabric.controller.Output;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.TableConnection;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.link.LatencyDraw;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.sim.ControllerListener.Message;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Drives a {@link Controller} in virtual time, over one {@link ControllerChannel} per switch. */
public final class SimulatedController implements SwitchControl {

  /** From the end of a cut or a restart to a new connection. */
  private static final long RECONNECT_NS = 50_000_000;

  private static final int WARNINGS_MAX = 10;

  /** Nobody adds a flow to a simulated switch by hand, so audits are rarer than on real ones. */
  private static final Duration AUDIT_INTERVAL = Duration.ofSeconds(30);

  private final Simulator simulator;
  private final SeededRandom random;
  private final Latency latency;
  private final Controller controller;
  private final ManagedSwitches switches;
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
    this.switches = new ManagedSwitches(controller, new Loop(), AUDIT_INTERVAL);
  }

  public void watch(ControllerListener watcher) {
    listener = watcher;
  }

  @Override
  public void manage(SwitchNode node) {
    LatencyDraw draw = LatencyDraw.of(latency, random.split("controller/" + node.name()));
    Session session = new Session(node, new ControllerChannel(simulator, node, draw));
    sessions.put(node.name(), session);
    switches.add(node.name(), session);
  }

  /** Switches are connected and have their entries at time 0, as in a Paxos fabric. */
  @Override
  public void installAll() {
    for (Session session : sessions.values()) {
      session.channel.open();
      switches.connectedAtOnce(
          session.node.name(), Entries.of(session.node.pipeline()), this::install);
    }
    setTimer();
  }

  /**
   * Gives the controller a changed configuration; the differences travel over the channels.
   *
   * @throws io.quorate.base.file.BadFile if it is wrong; nothing changes then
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
    switches.remove(node.name());
    session.cuts++;
    session.channel.close();
    node.pipeline().clear();
  }

  /** The first distinct warnings of the apps, such as a full DHCP pool. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** True if all switches are connected and up to date, and no message is in flight. */
  public boolean isIdle() {
    return sessions.values().stream()
        .allMatch(each -> each.channel.isIdle() && switches.isInStep(each.node.name()));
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
    switches.installAtOnce(output, this::install);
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
    session(node.name())
        .channel
        .toController(() -> {
          listener.arrived(node.name(), Message.FLOW_REMOVED, () -> "all entries");
          switches.flowLost(node.name());
        });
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
      switches.disconnected(node.name());
    } else {
      connectSoon(node);
    }
  }

  @Override
  public void delay(SwitchNode node, long changeNs) {
    session(node.name()).channel.delay(changeNs);
  }

  /** The switch reports its ports; then the controller reads its tables. */
  private void connect(Session session) {
    if (session.cuts > 0 || session.channel.isOpen()) {
      return;
    }
    SwitchNode node = session.node;
    Map<Integer, Boolean> ports = new LinkedHashMap<>();
    node.description()
        .ports()
        .forEach(port -> ports.put(port.number(), node.isLive(port.number())));
    int entries = node.pipeline().entries().size();
    session.channel.open();
    session.channel.toController(() -> {
      listener.arrived(node.name(), Message.CONNECT, () -> entries + " entries");
      ports.forEach(
          (port, up) -> send(controller.portStatus(node.name(), port, up, simulator.nowNs())));
      switches.connected(node.name());
    });
  }

  private void report(
      SwitchNode node, Message kind, Supplier<String> description, Supplier<Output> event) {
    session(node.name())
        .channel
        .toController(() -> {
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
    switches.send(output);
    setTimer();
  }

  private void carryOut(SwitchNode node, Command command) {
    switch (command) {
      case Command.Resubmit(String name, int inPort, TunnelKey tunnel, int table, byte[] frame) -> {
        listener.arrived(name, Message.PACKET_OUT, () -> PacketText.of(frame));
        node.resubmit(frame, inPort, tunnel, table);
      }
      case Command.FlushZone(String _, int zone) -> node.pipeline().flushConnections(zone);
    }
  }

  /** False if the switch is full. */
  private boolean install(Update update) {
    listener.arrived(
        update.switchName(),
        Message.BUNDLE,
        () ->
            "+" + update.add().flows().size() + " -" + update.remove().flows().size() + " entries");
    try {
      update.applyTo(session(update.switchName()).node.pipeline(), simulator.nowNs());
      return true;
    } catch (IllegalStateException full) {
      problems.accept(update.switchName() + ": " + full.getMessage());
      return false;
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

  /** The calls of the controller to one switch. A cut leaves them unanswered. */
  private final class Session implements TableConnection {
    final SwitchNode node;
    final ControllerChannel channel;
    int cuts;

    Session(SwitchNode node, ControllerChannel channel) {
      this.node = node;
      this.channel = channel;
    }

    @Override
    public CompletableFuture<Entries> read(Entries expected) {
      return call(() -> Entries.of(node.pipeline()));
    }

    @Override
    public CompletableFuture<Void> apply(Update update) {
      return call(() -> install(update))
          .thenAccept(isInstalled -> {
            if (!isInstalled) {
              throw new IllegalStateException("the switch is full");
            }
          });
    }

    @Override
    public void send(PacketOut out) {
      if (node.lane(out.port()) != null) {
        channel.toSwitch(() -> {
          listener.arrived(node.name(), Message.PACKET_OUT, () -> PacketText.of(out.frame()));
          node.output(out.port(), out.frame());
        });
      }
    }

    @Override
    public void run(Command command) {
      channel.toSwitch(() -> carryOut(node, command));
    }

    private <T> CompletableFuture<T> call(Supplier<T> request) {
      CompletableFuture<T> answer = new CompletableFuture<>();
      channel.toSwitch(() -> {
        T value = request.get();
        channel.toController(() -> answer.complete(value));
      });
      return answer;
    }
  }

  private final class Loop implements EventLoop {
    @Override
    public void execute(Runnable task) {
      simulator.after(0, task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      simulator.after(delay.toNanos(), task);
    }

    @Override
    public long nowNs() {
      return simulator.nowNs();
    }

    /** The listener sees the messages that these lines would sum up. */
    @Override
    public void report(String line) {}
  }
}
