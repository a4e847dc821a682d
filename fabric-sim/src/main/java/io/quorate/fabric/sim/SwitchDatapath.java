package io.quorate.fabric.sim;

import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.Classifier;
import java.util.Arrays;
import java.util.List;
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

  void plug(int port, Lane lane) {
    if (port >= lanes.length) {
      lanes = Arrays.copyOf(lanes, port + 1);
    }
    lanes[port] = lane;
    portNumbers = IntStream.range(0, lanes.length).filter(each -> lane(each) != null).toArray();
  }

  @Nullable Lane lane(int port) {
    return port < lanes.length ? lanes[port] : null;
  }

  @Override
  public void output(int port, byte[] frame) {
    Lane lane = lane(port);
    if (lane != null) {
      lane.send(frame);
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
    return instances.get(classifier.serviceIndexOf(frame.bytes())).programs().run(program, frame);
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

  @Override
  public boolean isLive(int port) {
    Lane lane = lane(port);
    return lane != null && lane.carrier();
  }

  @Override
  public int[] ports() {
    return portNumbers;
  }
}
