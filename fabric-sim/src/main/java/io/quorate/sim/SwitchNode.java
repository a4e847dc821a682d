package io.quorate.sim;

import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.VxlanPort;
import io.quorate.fabric.packet.Vxlan;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.paxos.Replica;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A simulated switch: ports, a flow pipeline, and a {@link SimulatedInstance} for each service. */
public final class SwitchNode implements FabricNode, SwitchFaults {

  /** Frames that wait at a switch that is paused; a further one is lost. */
  private static final int WAITING_MAX = 4096;

  /** The interval of the scan for expired flow entries. */
  private static final long EXPIRY_NS = 100_000_000;

  /** A frame that came while the switch was paused. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Waiting(int port, byte[] frame) {}

  private final Simulator simulator;
  private Switch description;
  private final SwitchControl control;
  private final SwitchDatapath datapath;
  private final Pipeline pipeline;

  /** Null in a plain network. */
  private final @Nullable SimulatedProcess process;

  private final List<SimulatedInstance> instances;

  /** Of the services whose groups the switch belongs to. */
  private final List<SimulatedMember> members = new ArrayList<>();

  private final Map<String, Lane> hostLanes = new LinkedHashMap<>();

  private final List<Cable> cables = new ArrayList<>();

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private boolean down;
  private boolean paused;

  /** True while the data plane is down. */
  private boolean planeDown;

  private long framesLostWhileDown;
  private long framesLostInTables;
  private Consumer<byte[]> tableLosses = _ -> {};

  /** {@code processes} makes the switch's process, or returns null in a plain network. */
  SwitchNode(
      Simulator simulator,
      Switch description,
      SwitchControl control,
      Function<SwitchNode, @Nullable SimulatedProcess> processes) {
    this.simulator = simulator;
    this.description = description;
    this.control = control;
    this.process = processes.apply(this);
    this.instances = process == null ? List.of() : process.instances;
    this.datapath = new SwitchDatapath(this, control, process);
    this.pipeline = new Pipeline(datapath);
    instances.stream()
        .map(SimulatedInstance::member)
        .filter(Objects::nonNull)
        .forEach(members::add);
  }

  void plug(int port, Cable cable) {
    Lane lane = cable.from(this);
    VxlanPort vxlan = description.tunnel(port);
    datapath.plug(port, lane, vxlan == null ? null : new TunnelPort(simulator, vxlan, lane));
    datapath.bfd.monitor(simulator, cable.link(), lane, this::isRunning);
    if (lane.to() instanceof HostNode host && host.host().role() == Host.Role.SERVICE) {
      hostLanes.put(host.name(), lane);
    }
    cables.add(cable);
  }

  /** Reports the state of a port that was plugged while the network runs. */
  void announce(int port, Cable cable) {
    if (down) {
      cable.takeDown();
    }
    control.portChanged(this, port, isLive(port));
  }

  void unplug(int port, Cable cable) {
    datapath.unplug(port);
    cables.remove(cable);
    waiting.removeIf(each -> each.port() == port);
  }

  /** Takes a changed list of ports; their cables are plugged separately. */
  void describeAs(Switch changed) {
    description = changed;
  }

  /** The outgoing direction of a port's link; null if there is no such port. */
  public @Nullable Lane lane(int port) {
    return datapath.lane(port);
  }

  /** Null unless the port is a VXLAN port. */
  public @Nullable TunnelPort tunnel(int port) {
    return datapath.tunnel(port);
  }

  /** Sends a frame out of a port, past the tables. */
  void output(int port, byte[] frame) {
    datapath.output(port, frame);
  }

  /** True if the port exists and has a carrier, and BFD does not object. */
  public boolean isLive(int port) {
    return datapath.isLive(port);
  }

  /** Boots the members. {@code firstTickNs} maps a tick's length to the time of the first tick. */
  void powerOn(LongUnaryOperator firstTickNs) {
    simulator.after(EXPIRY_NS, this::expireFlows, 0, null);
    for (SimulatedInstance instance : instances) {
      long firstNs = firstTickNs.applyAsLong(instance.tickNs());
      SimulatedMember member = instance.member();
      if (member != null) {
        member.boot(firstNs);
      } else {
        instance.boot();
      }
    }
    wake();
  }

  @Override
  public String name() {
    return description.name();
  }

  public Switch description() {
    return description;
  }

  /** Only in a fabric with Paxos. */
  SimulatedProcess process() {
    return Objects.requireNonNull(process);
  }

  /** In service order. */
  public List<SimulatedInstance> instances() {
    return Collections.unmodifiableList(instances);
  }

  /** Paxos node id in the first service's group; 0 for a switch without a replica of it. */
  public int node() {
    return instances.getFirst().node();
  }

  public Pipeline pipeline() {
    return pipeline;
  }

  /** The replica of the first service's group, or null. */
  public @Nullable Replica replica() {
    return instances.getFirst().replica();
  }

  /** True while the switch has neither crashed nor been paused. */
  public boolean isRunning() {
    return !down && !paused;
  }

  boolean isDown() {
    return down;
  }

  /** Frames that arrived while the switch was down, or paused with a full queue. */
  public long framesLostWhileDown() {
    return framesLostWhileDown;
  }

  // ---------------------------------------------------------------- frames

  @Override
  public void receive(int port, byte[] frame) {
    if (planeDown) {
      framesLostWhileDown++;
    } else if (isRunning()) {
      forward(port, frame);
      settle();
    } else if (paused && waiting.size() < WAITING_MAX) {
      waiting.add(new Waiting(port, frame));
    } else {
      framesLostWhileDown++;
    }
  }

  /** A frame of the controller enters the tables at {@code table}. */
  void resubmit(byte[] frame, int inPort, TunnelKey tunnel, int table) {
    lookUp(frame, inPort, tunnel, table);
    settle();
  }

  private void lookUp(byte[] frame, int inPort, TunnelKey tunnel, int table) {
    long before = datapath.taken;
    pipeline.process(frame, inPort, tunnel, table, simulator.nowNs());
    if (datapath.taken == before) {
      framesLostInTables++;
      tableLosses.accept(frame);
    }
  }

  /** Shows the watcher each frame that the tables give to nobody. It must not keep the frame. */
  public void watchTableLosses(Consumer<byte[]> watcher) {
    tableLosses = watcher;
  }

  /** Frames that the tables have given to nobody: by a miss, a drop, a meter or a dead port. */
  long framesLostInTables() {
    return framesLostInTables;
  }

  private void settle() {
    if (process != null) {
      process.settle();
    }
  }

  private void forward(int port, byte[] frame) {
    TunnelPort tunnel = tunnel(port);
    TunnelKey key = tunnel == null ? TunnelKey.NONE : tunnel.receive(frame);
    if (key != null && !datapath.bfd.takes(port, frame)) {
      byte[] inner = tunnel == null ? frame : Vxlan.inner(frame, Vxlan.at(frame));
      lookUp(inner, port, key, 0);
    }
  }

  /** A frame of the process enters by the Paxos port, as any frame would. */
  void enter(byte[] frame) {
    if (planeDown) {
      framesLostWhileDown++;
    } else {
      lookUp(frame, FlowPlan.PAXOS_PORT, TunnelKey.NONE, 0);
    }
  }

  /** The process has work that no frame has brought. */
  void wake() {
    act(() -> {});
  }

  private void act(Runnable event) {
    if (process == null) {
      event.run();
    } else {
      process.act(event);
    }
  }

  /** Messages that have left in another's frame. */
  public long framesSaved() {
    return process == null ? 0 : process.port.framesSaved();
  }

  /** How long the cost of messages has kept the switch's members busy without a break. */
  public long busyNs() {
    return process == null ? 0 : process.cpu.unbrokenNs();
  }

  /** Messages that found the queue of the switch's members full. */
  public long messagesOverflowed() {
    return process == null ? 0 : process.input.overflowed();
  }

  /** Messages that lacked the right authentication code. */
  public long framesRefused() {
    return process == null ? 0 : Objects.requireNonNullElse(process.port.refused(), 0L);
  }

  /** Tries to send an ordered packet to a host of this switch, by the ordinary flows. */
  boolean handOut(Host to, byte[] frame) {
    Lane lane = hostLanes.get(to.name());
    return lane != null
        && !planeDown
        && lane.carrier()
        && lane.hasRoom()
        && pipeline.process(frame, FlowPlan.PAXOS_PORT, simulator.nowNs()) > 0;
  }

  /** The fast path writes to a host's port, past the tables. False if the frame is lost there. */
  boolean writeTo(Host to, byte[] frame, int bufferBytes) {
    Lane lane = hostLanes.get(to.name());
    if (lane == null || planeDown || !lane.carrier() || !lane.hasRoom()) {
      return false;
    }
    lane.send(frame, bufferBytes);
    return true;
  }

  @Override
  public void carrierChanged(int port, boolean up) {
    if (tunnel(port) == null) {
      control.portChanged(this, port, isLive(port));
      hint(port, isLive(port));
    }
  }

  /** Tells replicas at once that the link to a neighbouring member went up or down. */
  private void hint(int port, boolean up) {
    Lane lane = lane(port);
    if (isRunning() && lane != null && lane.to() instanceof SwitchNode peer) {
      act(() -> instances.forEach(instance -> instance.logic().linkChanged(peer.name(), up)));
    }
  }

  private void expireFlows(long code, @Nullable Object payload) {
    if (pipeline.nextExpiryNs() <= simulator.nowNs()) {
      pipeline.expire(simulator.nowNs()).forEach(gone -> control.flowRemoved(this, gone.flow()));
    }
    simulator.after(EXPIRY_NS, this::expireFlows, 0, null);
  }

  // ---------------------------------------------------------------- faults

  /** All ports lose their carrier. */
  @Override
  public void crash() {
    paused = false;
    down = true;
    control.crashed(this);
    framesLostWhileDown += waiting.size();
    waiting.clear();
    cables.forEach(Cable::takeDown);
    stopMembers(SimulatedMember::crash);
    instances.stream().filter(each -> each.member() == null).forEach(SimulatedInstance::stop);
    instances.forEach(SimulatedInstance::cutPower);
    instances.forEach(instance -> instance.conditionChanged("crashed"));
  }

  @Override
  public void restart() {
    cables.forEach(Cable::bringUp);
    down = false;
    instances.forEach(instance -> instance.conditionChanged("restarted"));
    control.restarted(this);
    machines().forEach(each -> each.cutPower(false));
    for (SimulatedInstance instance : instances) {
      if (instance.member() == null) {
        instance.forget();
        instance.boot();
      }
    }
    restartMembers();
  }

  private void stopMembers(Consumer<SimulatedMember> how) {
    members.forEach(how);
    framesLostWhileDown += process == null ? 0 : process.clear();
  }

  private void restartMembers() {
    members.forEach(SimulatedMember::restart);
    wake();
  }

  @Override
  public void reboot() {
    stopMembers(SimulatedMember::crash);
    restartMembers();
  }

  @Override
  public void tearLog() {
    stopMembers(SimulatedMember::tearLog);
    restartMembers();
  }

  @Override
  public void loseLog(boolean on) {
    whileStopped(() -> disks().forEach(on ? SimulatedDisk::lose : SimulatedDisk::putBack));
  }

  @Override
  public void mountForeignDisk(boolean on) {
    whileStopped(() -> members.forEach(member -> member.mountForeignDisk(on)));
  }

  @Override
  public void loseDisk() {
    whileStopped(() -> members.forEach(SimulatedMember::loseDisk));
  }

  @Override
  public void setDiskBack(boolean on) {
    if (on) {
      disks().forEach(SimulatedDisk::takeImage);
    } else {
      whileStopped(() -> members.forEach(SimulatedMember::putImageBack));
    }
  }

  private void whileStopped(Runnable change) {
    if (!down) {
      stopMembers(SimulatedMember::crash);
    }
    change.run();
    if (isRunning()) {
      restartMembers();
    }
  }

  @Override
  public void harmMessages(Fault.Messages fault, boolean on) {
    instances.forEach(instance -> instance.inbox.harm(fault, on));
  }

  @Override
  public void cutController(boolean on) {
    control.cut(this, on);
  }

  @Override
  public void delayController(long changeNs) {
    control.delay(this, changeNs);
  }

  /** Links go down too. */
  @Override
  public void dropDataPlane(boolean on) {
    planeDown = on;
    if (on) {
      pipeline.clear();
      act(() -> instances.forEach(instance -> instance.logic().hostSide().doubt()));
      control.cut(this, true);
      control.wiped(this);
      cables.forEach(Cable::takeDown);
    } else {
      cables.forEach(Cable::bringUp);
      control.cut(this, false);
    }
  }

  @Override
  public void pause() {
    paused = true;
    instances.forEach(instance -> instance.conditionChanged("paused"));
  }

  @Override
  public void resume() {
    paused = false;
    instances.forEach(instance -> instance.conditionChanged("resumed"));
    control.resumed(this);
    members.stream().filter(SimulatedMember::isStopped).forEach(SimulatedMember::restart);
    act(() -> {
      members.forEach(SimulatedMember::resume);
      if (process != null) {
        process.input.serve();
      }
      for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
        receive(next.port(), next.frame());
      }
    });
  }

  @Override
  public void handOver(String to) {
    act(() -> instances.forEach(instance -> instance.logic().handOver(to)));
  }

  @Override
  public void fillDisk(boolean on) {
    disks().forEach(disk -> disk.fill(on ? 1 : -1));
    machines().forEach(each -> each.fillDisk(on));
  }

  @Override
  public void slowDisk(int times, boolean on) {
    disks().forEach(disk -> disk.slow(times, on));
  }

  private List<SimulatedMachine> machines() {
    return instances.stream().map(each -> each.machine).filter(Objects::nonNull).toList();
  }

  private List<SimulatedDisk> disks() {
    return members.stream().map(SimulatedMember::disk).filter(Objects::nonNull).toList();
  }

  @Override
  public void drift(double factor, boolean on) {
    act(() -> members.forEach(member -> member.drift(factor, on)));
  }

  @Override
  public void jump(int ticks) {
    act(() -> instances.forEach(instance -> instance.logic().jump(ticks)));
  }

  @Override
  public void wipeFlows() {
    pipeline.clear();
    control.wiped(this);
  }
}
