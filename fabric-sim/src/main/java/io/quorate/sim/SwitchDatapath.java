package io.quorate.sim;

import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Connects a switch's pipeline to its links, its programs and its controller. */
final class SwitchDatapath implements Datapath {

  private final SwitchNode node;
  private final SwitchControl control;

  /** Null in a plain network, whose switches run no programs. */
  private final @Nullable SimulatedProcess process;

  /** By port number; null where there is no port. */
  private @Nullable Lane[] lanes = new Lane[0];

  private int[] portNumbers = {};

  private final Map<Integer, TunnelPort> tunnels = new LinkedHashMap<>();
  final BfdPorts bfd = new BfdPorts();

  /** Frames that a link, a program or the controller has taken from the tables. */
  long taken;

  SwitchDatapath(SwitchNode node, SwitchControl control, @Nullable SimulatedProcess process) {
    this.node = node;
    this.control = control;
    this.process = process;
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
      taken++;
      lane.send(sent);
    }
  }

  @Override
  public void toController(byte[] frame, PacketIn about) {
    taken++;
    control.packetIn(node, frame, about);
  }

  @Override
  public Verdict run(int program, Frame frame, int inPort) {
    Verdict verdict = process == null ? Verdict.STOP : process.receive(program, frame, inPort);
    taken += process != null && verdict == Verdict.STOP ? 1 : 0;
    return verdict;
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
