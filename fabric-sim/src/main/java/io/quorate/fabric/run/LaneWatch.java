package io.quorate.fabric.run;

import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.sim.Lane;
import io.quorate.fabric.sim.Simulator;
import io.quorate.fabric.sim.Tap;
import io.quorate.fabric.switchprogram.Classifier;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import io.quorate.spi.OrderingProtocol;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes the frames of one lane to the invariant observers and the timeline. */
final class LaneWatch implements Tap {

  private final Simulator simulator;
  private final Outputs outputs;
  private final Edge edge;
  private final Classifier classifier;
  private final List<Observer> observers;
  private final Runnable asked;
  private final Map<Integer, List<String>> members;
  private final @Nullable OrderingProtocol protocol;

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
   * @param asked run whenever a client is about to send a frame
   * @param members by Paxos group, names of its nodes in the order of their ids
   * @param protocol says what members tell one another, if it is not Paxos; null if it is
   */
  LaneWatch(
      Simulator simulator,
      Outputs outputs,
      Edge edge,
      Classifier classifier,
      List<Observer> observers,
      Runnable asked,
      Map<Integer, List<String>> members,
      @Nullable OrderingProtocol protocol) {
    this.protocol = protocol;
    this.simulator = simulator;
    this.outputs = outputs;
    this.edge = edge;
    this.classifier = classifier;
    this.observers = observers;
    this.asked = asked;
    this.members = members;
  }

  @Override
  public void sent(Lane lane, byte[] frame) {
    tellObserver(frame);
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    String comment = LaneRecorder.describe(alterations);
    log(TraceEvent.Kind.RECEIVE, lane, frame, comment);
  }

  @Override
  public void dropped(Lane lane, byte[] frame, DropReason reason) {
    if (reason != DropReason.CARRIER_LOST) {
      tellObserver(frame);
    }
    log(TraceEvent.Kind.DROP, lane, frame, reason.text());
  }

  /** Counts a frame once, when it is sent, even if the link loses it. */
  private void tellObserver(byte[] frame) {
    switch (edge) {
      case IN -> {
        asked.run();
        observers.get(classifier.serviceIndexOf(frame)).asked(frame);
      }
      case OUT -> observers.get(classifier.serviceIndexOf(frame)).answered(frame);
      case INSIDE -> {}
    }
  }

  /** Only Paxos frames go to the timeline; requests and answers are logged separately. */
  private void log(TraceEvent.Kind kind, Lane lane, byte[] frame, String comment) {
    if (!outputs.timeline().isOn() || !(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
      return;
    }
    Message message = read.envelope().message();
    boolean isOwn = protocol != null && message instanceof Message.Accept;
    String reached = lane.to().name();
    String text =
        (isOwn ? words(message) : EtherType.of(message).toString())
            + beyond(reached, frame)
            + (comment.isEmpty() ? "" : TraceEvent.REASON + comment);
    boolean received = kind == TraceEvent.Kind.RECEIVE;
    String node = received ? reached : lane.from().name();
    String peer = received ? lane.from().name() : reached;
    outputs
        .timeline()
        .log(
            new TraceEvent(
                simulator.nowNs(),
                node,
                kind,
                peer,
                isOwn ? TraceEvent.NO_SLOT : slot(message),
                isOwn ? "" : ballot(message),
                text));
  }

  /** What a frame of a user's own protocol says. */
  private String words(Message message) {
    return protocol != null && message instanceof Message.Accept accept
        ? protocol.describe(accept.value().bytes())
        : "";
  }

  /** Names the frame's final destination, if that is not the next node. */
  private String beyond(String reached, byte[] frame) {
    int node = Addressing.nodeOf(Ethernet.destination(frame));
    if (node == 0) {
      return " for the leader";
    }
    int group = Addressing.groupOf(Ethernet.destination(frame));
    List<String> names = members.getOrDefault(group, List.of());
    boolean further = node > 0 && node <= names.size() && !names.get(node - 1).equals(reached);
    return further ? " for " + names.get(node - 1) : "";
  }

  private static long slot(Message message) {
    return switch (message) {
      case Message.Accept m -> m.slot();
      case Message.Learn m -> m.slot();
      case Message.Chosen m -> m.slot();
      case Message.Repair m -> m.fromSlot();
      case Message.Prepare m -> m.fromSlot();
      case Message.Promise m -> m.fromSlot();
      case Message.Trust m -> m.chosenBelow();
      case Message.Ack m -> m.deliveredBelow();
      case Message.Piece m -> m.snapshot().slot();
      case Message.Fetch m -> m.snapshot().slot();
      case Message.HandOver m -> m.deliveredBelow();
      case Message.Recover m -> m.fromSlot();
      case Message.Recovered m -> m.deliveredBelow();
      case Message.Canvass m -> TraceEvent.NO_SLOT;
      case Message.Support m -> TraceEvent.NO_SLOT;
      case Message.Client m -> TraceEvent.NO_SLOT;
      case Message.Read m -> TraceEvent.NO_SLOT;
      case Message.Join m -> TraceEvent.NO_SLOT;
      case Message.Nack m -> TraceEvent.NO_SLOT;
      case Message.Refusal m -> TraceEvent.NO_SLOT;
      case Message.Reply m -> TraceEvent.NO_SLOT;
    };
  }

  private static String ballot(Message message) {
    Ballot ballot =
        switch (message) {
          case Message.Accept m -> m.ballot();
          case Message.Learn m -> m.ballot();
          case Message.Prepare m -> m.ballot();
          case Message.Promise m -> m.ballot();
          case Message.Trust m -> m.ballot();
          case Message.Nack m -> m.promised();
          case Message.Ack m -> m.ballot();
          case Message.HandOver m -> m.ballot();
          case Message.Canvass m -> m.ballot();
          case Message.Support m -> m.ballot();
          case Message.Piece m -> null;
          case Message.Fetch m -> null;
          case Message.Recovered m -> m.promised();
          case Message.Recover m -> null;
          case Message.Chosen m -> null;
          case Message.Repair m -> null;
          case Message.Client m -> null;
          case Message.Read m -> null;
          case Message.Join m -> null;
          case Message.Refusal m -> null;
          case Message.Reply m -> null;
        };
    return ballot == null ? "" : ballot.toString();
  }
}
