package io.quorate.fabric.run;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.observe.BreachLog;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.trace.TraceDigest;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.sim.ControllerListener;
import io.quorate.sim.ControllerListener.Message;
import io.quorate.sim.FabricNode;
import io.quorate.sim.FaultWatcher;
import io.quorate.sim.Lane;
import io.quorate.sim.SimulatedController;
import io.quorate.sim.SimulatedFabric;
import io.quorate.sim.Simulator;
import io.quorate.sim.Tap;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;

/** Records the frames, faults and controller messages of a fabric whose switches only forward. */
final class NetworkRecorder implements Tap, FaultWatcher, ControllerListener {

  private final Simulator simulator;
  private final Outputs outputs;
  private final TraceDigest digest = new TraceDigest();
  private final Map<Message, Long> messages = new EnumMap<>(Message.class);
  private final int faultInterface;
  private int cables;

  NetworkRecorder(
      Simulator simulator,
      SimulatedFabric fabric,
      SimulatedController controller,
      Outputs outputs) {
    this.simulator = simulator;
    this.outputs = outputs;
    PcapngWriter capture = outputs.capture();
    fabric.forEveryCable(
        cable -> LaneRecorder.attach(cable, cables++, simulator, digest, capture, _ -> ""));
    this.faultInterface =
        capture == null ? 0 : capture.addTextInterface("faults", "faults that begin and end");
    controller.watch(this);
    if (outputs.timeline().isOn()) {
      fabric.forEveryCable(cable -> {
        cable.forth().addWatcher(this);
        cable.back().addWatcher(this);
      });
    }
  }

  long digest() {
    return digest.value();
  }

  long count(Message kind) {
    return messages.getOrDefault(kind, 0L);
  }

  @Override
  public void arrived(String switchName, Message kind, Supplier<String> description) {
    messages.merge(kind, 1L, Long::sum);
    digest.add(RecordKind.CONTROLLER_MESSAGE, 0, simulator.nowNs(), switchName + " " + kind);
    if (outputs.timeline().isOn()) {
      outputs
          .timeline()
          .log(
              TraceEvent.at(
                  simulator.nowNs(),
                  switchName,
                  TraceEvent.Kind.NOTE,
                  kind + " " + description.get()));
    }
  }

  @Override
  public void began(TimedFault timed) {
    fault(RecordKind.FAULT_BEGAN, "begins: ", timed.fault());
  }

  @Override
  public void ended(TimedFault timed) {
    fault(RecordKind.FAULT_ENDED, "ends: ", timed.fault());
  }

  private void fault(int kind, String prefix, Fault fault) {
    digest.add(kind, 0, simulator.nowNs(), fault.describe());
    outputs
        .timeline()
        .log(
            TraceEvent.at(simulator.nowNs(), "", TraceEvent.Kind.FAULT, prefix + fault.describe()));
    PcapngWriter capture = outputs.capture();
    if (capture != null) {
      capture.text(faultInterface, simulator.nowNs(), prefix + fault.describe());
    }
  }

  /** Adds a command of the nodes on its hosts to the digest. */
  void applied(long position, byte[] command) {
    digest.add(RecordKind.DELIVERED, 0, simulator.nowNs(), position, command);
  }

  void violated(long timeNs, Breach breach) {
    BreachLog.note(outputs.timeline(), timeNs, breach, breach.what());
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    frame(
        lane.to(), TraceEvent.Kind.RECEIVE, lane.from(), frame, LaneRecorder.describe(alterations));
  }

  @Override
  public void dropped(Lane lane, byte[] frame, DropReason reason) {
    frame(lane.from(), TraceEvent.Kind.DROP, lane.to(), frame, reason.text());
  }

  private void frame(
      FabricNode node, TraceEvent.Kind kind, FabricNode peer, byte[] frame, String comment) {
    String text = PacketText.of(frame) + (comment.isEmpty() ? "" : TraceEvent.REASON + comment);
    outputs
        .timeline()
        .log(
            new TraceEvent(
                simulator.nowNs(), node.name(), kind, peer.name(), TraceEvent.NO_SLOT, "", text));
  }
}
