package io.quorate.ovs.replay;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.HostSide;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.paxos.Effect;
import io.quorate.paxos.machine.Execution;
import org.jspecify.annotations.Nullable;

/**
 * The host side of the revisions {@link Revisions#FULL} and {@link Revisions#LEAN}. It is part of
 * their recordings, and is kept only to replay them.
 */
final class FormerHostSide implements HostSide {

  private final Directory directory;
  private final int valueBytesMax;
  private final Consolidation consolidation;
  private final PacketDelivery delivery;

  /** Null at a switch that is no member. */
  private final @Nullable OnReply onReply;

  FormerHostSide(
      SwitchPrograms.Setup setup, ProgramHost host, ProgramCounters counters, Registers registers) {
    this.directory = setup.directory();
    this.valueBytesMax = setup.valueBytesMax();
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
            : new OnReply(directory, counters, numbers, local, delivery, node, valueBytesMax);
    if (registers.get(FormerRegisters.HANDING_OVER) != 0) {
      delivery.skip();
    }
  }

  @Override
  public Directory directory() {
    return directory;
  }

  @Override
  public int packetBytesMax() {
    return valueBytesMax;
  }

  @Override
  public void delivered(Effect.Deliver deliver, boolean isNew) {
    if (isNew && deliver.outcome() == Execution.Outcome.EXECUTED) {
      delivery.deliver(deliver.value());
    }
  }

  @Override
  public void reached(long slot, boolean hasSkipped) {
    if (hasSkipped) {
      delivery.skip();
    }
  }

  @Override
  public void serve(boolean on) {
    delivery.serve(on);
  }

  @Override
  public Verdict onReply(Frame frame) {
    return onReply == null ? Verdict.STOP : onReply.run(frame);
  }

  @Override
  public Verdict consolidate(Frame frame) {
    return consolidation.run(frame);
  }

  @Override
  public void pump() {
    delivery.pump();
  }

  @Override
  public boolean isWaiting() {
    return delivery.isWaiting();
  }

  @Override
  public void doubt() {
    delivery.skip();
  }
}
