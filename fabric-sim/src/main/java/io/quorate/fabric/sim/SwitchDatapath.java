package io.quorate.fabric.sim;

import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.Classifier;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Connects a switch's pipeline to its links, its programs and its controller. */
final class SwitchDatapath implements Datapath {

  private final SwitchNode node;
  private final SwitchControl control;
  private final List<SimulatedInstance> instances;

  /** Null in a plain network, whose switches run no programs. */
  private final @Nullable Classifier classifier;

  /** By port number; null where there is no port. */
  private @Nullable Lane[] lanes = new Lane[0];

  private int[] portNumbers = {};

  private final Map<Integer, TunnelPort> tunnels = new LinkedHashMap<>();
  final BfdPorts bfd = new BfdPorts();

  SwitchDatapath(
      SwitchNode node,
      SwitchControl control,
      @Nullable Classifier classifier,
      List<SimulatedInstance> instances) {
    this.node = node;
    this.control = control;
    this.classifier = classifier;
    this.instances = instances;
  }

  void plug(int port, Lane lane, @Nullable TunnelPort tunnel) {
    if (tunnel != null) {
      tunnels.put(port, tunnel);
    }
    if (port >= lanes.length) {
      lanes = Arrays.copyOf(lanes, port + 1);
    }
    lanes[port] = lane;
    portNumbers = IntStream.range(0, lanes.length).filter(each -> lane(each) != null).toArray();
  }

  void unplug(int port) {
    lanes[port] = null;
    portNumbers = Arrays.stream(portNumbers).filter(each -> each != port).toArray();
    tunnels.remove(port);
    bfd.stop(port);
  }

  @Nullable Lane lane(int port) {
    return port < lanes.length ? lanes[port] : null;
  }

  @Nullable TunnelPort tunnel(int port) {
    return tunnels.isEmpty() ? null : tunnels.get(port);
  }

  @Override
  public void output(int port, byte[] frame) {
    output(port, frame, TunnelKey.NONE);
  }

  @Override
  public void output(int port, byte[] frame, TunnelKey key) {
    Lane lane = lane(port);
    TunnelPort tunnel = tunnel(port);
    byte[] sent = tunnel == null ? frame : tunnel.encapsulate(frame, key);
    if (lane != null && sent != null) {
      lane.send(sent);
    }
  }

  @Override
  public void toController(byte[] frame, PacketIn about) {
    control.packetIn(node, frame, about);
  }

  @Override
  public Verdict run(int program, Frame frame, int inPort) {
    if (classifier == null) {
      return Verdict.STOP;
    }
    if (program == Programs.PROXY_ARP) {
      return answerArp(frame);
    }
    SimulatedInstance instance = instances.get(classifier.serviceIndexOf(frame.bytes()));
    return instance.inbox.admits(inPort, frame.bytes())
        ? instance.run(program, frame)
        : Verdict.STOP;
  }

  /** Asks each service until one knows the address. */
  private Verdict answerArp(Frame frame) {
    for (SimulatedInstance instance : instances) {
      if (instance.programs().run(Programs.PROXY_ARP, frame) == Verdict.GO_ON) {
        return Verdict.GO_ON;
      }
    }
    return Verdict.STOP;
  }

  /** A tunnel port has no carrier to lose. */
  @Override
  public boolean isLive(int port) {
    Lane lane = lane(port);

    return lane != null && (lane.carrier() || tunnel(port) != null) && bfd.isUp(port);
  }

  @Override
  public int[] ports() {
    return portNumbers;
  }
}
