package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.openflow.Bytes;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowSwitch.FrameOut;
import io.quorate.openflow.SwitchAction;
import io.quorate.ovs.topology.PortNumbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Delivers ordered packets to service hosts by packet-out, confirmed by a barrier. A frame sent
 * through the tables could be lost silently (wiped tables, a full buffer), and a host that misses
 * one may have to be restarted. If the connection breaks before the barrier, the programs are told.
 *
 * <p>A copy passes through the tables so that flows count it. Its in-port is the host's port, so it
 * is never output.
 *
 * <p>If the switch's cache would forward a packet to its host, the packet is written to the host's
 * port instead, which needs no confirmation; the programs are told if a port of ours refuses it.
 * For the loop's thread only.
 */
final class HostDelivery {

  private static final int WAITING_MAX = 4_096;
  private static final int UNDER_WAY_MAX = 16;
  private static final long ANSWER_S = 5;

  /** A copy into the tables where frames of the process enter; the frame itself to the host. */
  private static final List<SwitchAction> COUNTED =
      SwitchAction.of(
          List.of(
              new Action.Clone(List.of(new Action.Resubmit(FlowPlan.PAXOS_PORT, 0))),
              new Action.Output(Ports.IN_PORT)));

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Packet(int port, byte[] frame) {}

  private final OpenFlowSwitch connection;
  private final FlowCache cache;
  private final boolean isOurs;
  private final Executor loop;
  private final Runnable inDoubt;
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private List<Packet> batch = new ArrayList<>();

  /** Packets that the cache will send. */
  private final List<Packet> direct = new ArrayList<>();

  /** By port, the packet-outs that are not confirmed. */
  private final Map<Integer, Integer> unconfirmed = new HashMap<>();

  private int underWay;
  private int frames;
  private boolean broken;

  /**
   * Creates the delivery path of one switch.
   *
   * @param isOurs false on a user's switch, whose flows do not count the packets, and whose links
   *     may lose them
   * @param inDoubt runs on the loop when it is unknown which packets were delivered
   */
  HostDelivery(
      Switch of,
      PortNumbers numbers,
      OpenFlowSwitch connection,
      FlowCache cache,
      boolean isOurs,
      Executor loop,
      Runnable inDoubt) {
    this.isOurs = isOurs;
    this.cache = cache;
    this.connection = connection;
    this.loop = loop;
    this.inDoubt = inDoubt;
    of.ports().forEach(port -> ports.put(port.peer(), numbers.swapped(port.number())));
  }

  /** Takes a frame for a host if it can be sent now. */
  boolean offer(Host to, byte[] frame) {
    Integer port = ports.get(to.name());
    if (port == null || !isOpen()) {
      return false;
    }
    if (cache.forwards(port, frame)) {
      // It must not overtake a packet-out.
      return unconfirmed.getOrDefault(port, 0) == 0 && direct.add(new Packet(port, frame));
    }
    batch.add(new Packet(port, frame));
    unconfirmed.merge(port, 1, Integer::sum);
    frames++;
    return true;
  }

  private FrameOut packetOut(Packet packet) {
    Bytes frame = Bytes.of(packet.frame());
    return isOurs
        ? new FrameOut(packet.port(), COUNTED, frame)
        : new FrameOut(Ports.NONE, toPort(packet.port()), frame);
  }

  private static List<SwitchAction> toPort(int port) {
    return SwitchAction.of(List.of(new Action.Output(port)));
  }

  private boolean isOpen() {
    return !broken && connection.isConnected() && underWay < UNDER_WAY_MAX && frames < WAITING_MAX;
  }

  void flush() {
    if (!direct.isEmpty()) {
      direct.forEach(packet -> cache.send(packet.port(), packet.frame()));
      direct.clear();
      if (cache.flush() > 0 && isOurs) {
        inDoubt.run();
      }
    }
    if (batch.isEmpty()) {
      return;
    }
    List<Packet> sent = batch;
    batch = new ArrayList<>();
    underWay++;
    var _ =
        connection
            .packetsOut(sent.stream().map(this::packetOut).toList())
            .orTimeout(ANSWER_S, TimeUnit.SECONDS)
            .whenComplete((done, failure) -> loop.execute(() -> answered(sent, failure != null)));
  }

  private void answered(List<Packet> sent, boolean failed) {
    underWay--;
    frames -= sent.size();
    sent.forEach(packet -> unconfirmed.merge(packet.port(), -1, Integer::sum));
    broken |= failed;
    if (broken && underWay == 0) {
      broken = false;
      inDoubt.run();
    }
  }

  /** True if the switch has sent all that was taken. */
  boolean isIdle() {
    return underWay == 0 && batch.isEmpty() && direct.isEmpty();
  }
}
