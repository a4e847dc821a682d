package io.quorate.fabric.switchprogram;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.paxos.Effect;
import io.quorate.paxos.machine.Execution;
import org.jspecify.annotations.Nullable;

/**
 * The host side of the revisions {@link ProgramRevision#FULL} and {@link ProgramRevision#LEAN}. It
 * is part of their recordings, and is kept only to replay them.
 */
final class FormerHostSide extends HostSide {

  private final Consolidation consolidation;
  private final PacketDelivery delivery;

  /** Null at a switch that is no member. */
  private final @Nullable OnReply onReply;

  FormerHostSide(
      SwitchPrograms.Setup setup, ProgramHost host, ProgramCounters counters, Registers registers) {
    super(setup.directory());
    Directory directory = setup.directory();
    String name = setup.at().name();
    int node = directory.fabric().group().node(name);
    AnswerNumbers numbers = new AnswerNumbers(directory, registers);
    LocalReplies local =
        node > 0 && LocalReplies.areMerged(directory, setup.revision())
            ? new LocalReplies(directory, name, numbers)
            : null;
    this.consolidation = new Consolidation(directory, name, counters, registers);
    this.delivery = new PacketDelivery(directory, name, host, counters, registers, numbers);
    this.onReply =
        node == 0
            ? null
            : new OnReply(
                directory, counters, numbers, local, delivery, node, setup.valueBytesMax());
    if (registers.get(Registers.Places.HANDING_OVER) != 0) {
      delivery.skip();
    }
  }

  @Override
  void delivered(Effect.Deliver deliver, boolean isNew) {
    if (isNew && deliver.outcome() == Execution.Outcome.EXECUTED) {
      delivery.deliver(deliver.value());
    }
  }

  @Override
  void reached(long slot, boolean hasSkipped) {
    if (hasSkipped) {
      delivery.skip();
    }
  }

  @Override
  void serve(boolean on) {
    delivery.serve(on);
  }

  @Override
  Verdict onReply(Frame frame) {
    return onReply == null ? Verdict.STOP : onReply.run(frame);
  }

  @Override
  Verdict consolidate(Frame frame) {
    return consolidation.run(frame);
  }

  @Override
  void pump() {
    delivery.pump();
  }

  @Override
  boolean isWaiting() {
    return delivery.isWaiting();
  }

  @Override
  void doubt() {
    delivery.skip();
  }
}
