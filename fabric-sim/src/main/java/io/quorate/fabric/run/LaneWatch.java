package io.quorate.fabric.run;

import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchcontrol.Coalescer;
import io.quorate.fabric.switchprogram.Classifier;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import io.quorate.sim.Inbox;
import io.quorate.sim.Lane;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.SwitchNode;
import io.quorate.sim.Tap;
import java.util.List;
import java.util.Map;

/** Passes the frames of one lane to the invariant observers and the timeline. */
final class LaneWatch implements Tap {

  private final RunContext context;
  private final Edge edge;
  private final Classifier classifier;
  private final List<Observer> observers;
  private final Map<Long, String> names;

  enum Edge {
    /** From a client into the fabric. */
    IN,
    /** From the fabric to a client. */
    OUT,
    INSIDE
  }

  /**
   * @param classifier tells which service a frame is about
   * @param observers of each service, in their order
   * @param names of members and hosts, by their MAC addresses
   */
  LaneWatch(
      RunContext context,
      Edge edge,
      Classifier classifier,
      List<Observer> observers,
      Map<Long, String> names) {
    this.context = context;
    this.edge = edge;
    this.classifier = classifier;
    this.observers = observers;
    this.names = names;
  }

  @Override
  public void sent(Lane lane, byte[] frame) {
    tellObserver(lane, frame);
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    if (!context.timeline.isOn()) {
      return;
    }
    Arrival arrival = new Arrival(lane, frame.clone(), lane.departedNs());
    String to = names.getOrDefault(Ethernet.destination(frame), "");
    if (lane.to() instanceof SwitchNode receiver && receiver.name().equals(to)) {
      SimulatedInstance instance = receiver.instances().get(classifier.serviceIndexOf(frame));
      if (instance.node() > 0) {
        instance.inbox.announce(frame, alterations, arrival);
        return;
      }
    }
    arrival.received(alterations);
  }

  /** A frame at the end of its lane, where a fault of messages may still drop or hold it. */
  private final class Arrival implements Inbox.Witness {
    private final Lane lane;
    private final byte[] frame;
    private final long sentNs;

    Arrival(Lane lane, byte[] frame, long sentNs) {
      this.lane = lane;
      this.frame = frame;
      this.sentNs = sentNs;
    }

    @Override
    public void received(int alterations) {
      log(TraceEvent.Kind.RECEIVE, lane, frame, sentNs, LaneRecorder.describe(alterations));
    }

    @Override
    public void dropped() {
      log(TraceEvent.Kind.DROP, lane, frame, sentNs, "dropped by a fault");
    }
  }

  @Override
  public void dropped(Lane lane, byte[] frame, DropReason reason) {
    if (reason != DropReason.CARRIER_LOST) {
      tellObserver(lane, frame);
    }
    log(TraceEvent.Kind.DROP, lane, frame, lane.departedNs(), reason.text());
  }

  /** A switch has sent a frame nowhere, so its event has no peer. */
  void lostInTables(String node, byte[] frame) {
    long nowNs = context.simulator.nowNs();
    Coalescer.split(
        frame,
        message ->
            logMessage(
                TraceEvent.Kind.DROP, node, "", message, nowNs, "dropped by the flow tables"));
  }

  /** Counts a frame once, when it is sent, even if the link loses it. */
  private void tellObserver(Lane lane, byte[] frame) {
    switch (edge) {
      case IN -> {
        context.tallies.asked();
        if (context.timeline.isOn()) {
          context.requests.sent(lane.from().name(), frame);
        }
        observers.get(classifier.serviceIndexOf(frame)).asked(frame);
      }
      case OUT -> observers.get(classifier.serviceIndexOf(frame)).answered(frame);
      case INSIDE -> {}
    }
  }

  /** Each message of a shared frame is an event of its own. */
  private void log(TraceEvent.Kind kind, Lane lane, byte[] frame, long sentNs, String comment) {
    if (context.timeline.isOn() && context.recordsFrames()) {
      Coalescer.split(
          frame,
          message ->
              logMessage(kind, lane.from().name(), lane.to().name(), message, sentNs, comment));
    }
  }

  /** Requests and answers are logged separately, so a plain datagram appears only if it is lost. */
  private void logMessage(
      TraceEvent.Kind kind, String left, String next, byte[] frame, long sentNs, String comment) {
    if (!(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
      if (kind == TraceEvent.Kind.DROP) {
        logLostDatagram(left, next, frame, sentNs, comment);
      }
      return;
    }
    Message message = read.envelope().message();
    String type =
        message instanceof Message.Custom
            ? context.describe(frame)
            : EtherType.of(message).toString();
    long slot = PaxosLabels.slot(message);
    String ballot = PaxosLabels.ballot(message);
    ServiceRun service = context.serviceRuns.get(classifier.serviceIndexOf(frame));
    String from = names.getOrDefault(Ethernet.source(frame), "");
    String to = names.getOrDefault(Ethernet.destination(frame), "");
    String text = type.concat(beyond(next, frame, to));
    boolean received = kind == TraceEvent.Kind.RECEIVE;
    context.timeline.log(
        new TraceEvent(
            context.simulator.nowNs(),
            received ? next : left,
            kind,
            received ? left : next,
            slot,
            ballot,
            (comment.isEmpty() ? text : text + TraceEvent.REASON + comment).concat(service.suffix),
            new TraceEvent.Detail(sentNs, from, to, context.requests.of(message), "", "")));
  }

  private void logLostDatagram(String left, String next, byte[] frame, long sentNs, String reason) {
    String request = context.requests.ofDatagram(frame);
    if (!request.isEmpty()) {
      String from = names.getOrDefault(Ethernet.source(frame), "");
      String to = names.getOrDefault(Ethernet.destination(frame), "");
      context.timeline.log(
          new TraceEvent(
              context.simulator.nowNs(),
              left,
              TraceEvent.Kind.DROP,
              next,
              TraceEvent.NO_SLOT,
              "",
              "DATAGRAM" + TraceEvent.REASON + reason,
              new TraceEvent.Detail(sentNs, from, to, request, "", "")));
    }
  }

  /** Names the member that the frame is for, if that is not the next node. */
  private static String beyond(String next, byte[] frame, String to) {
    int node = Addressing.nodeOf(Ethernet.destination(frame));
    if (node == 0) {
      return " for the leader";
    }
    return node > 0 && !to.isEmpty() && !to.equals(next) ? " for " + to : "";
  }
}
