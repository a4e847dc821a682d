package io.quorate.fabric.switchprogram;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Envelope;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a replica's deliveries on to two consumers, across restarts of the replica.
 *
 * <p>Service hosts get each value once, so their position never moves back. The {@link ProgramHost}
 * is told of every delivery of the present store, so its position moves back when the store is lost
 * or replaced by an older copy. After a crash the replica replays deliveries that were stored and
 * may not have been passed on, and each consumer gets those beyond its own position.
 */
final class DeliveryProgress {

  /** A value's place in the log: its slot, and its index in that slot's batch. */
  private record Position(long slot, long index) {

    static Position after(Effect.Deliver deliver) {
      return deliver.last()
          ? new Position(deliver.nextSlot(), 0)
          : new Position(deliver.slot(), deliver.index() + 1);
    }

    boolean isPast(long otherSlot, long otherIndex) {
      return slot > otherSlot || (slot == otherSlot && index > otherIndex);
    }

    boolean isPast(Effect.Deliver deliver) {
      return isPast(deliver.slot(), deliver.index());
    }

    Position atMost(Position other) {
      return isPast(other.slot, other.index) ? other : this;
    }
  }

  private final Supplier<Replica> replica;
  private final ProgramHost host;
  private final @Nullable HostSide delivery;

  /** Hold the service hosts' position, which survives the process. */
  private final Registers registers;

  /** The next delivery to report to the program host. */
  private Position reported;

  private boolean wasForeign;
  private Position reportedOfOwnGroup;

  /**
   * @param replica gives the member's present replica
   * @param delivery sends ordered packets to the local hosts; null with state-machine delivery
   */
  DeliveryProgress(
      Supplier<Replica> replica,
      ProgramHost host,
      Registers registers,
      @Nullable HostSide delivery) {
    this.replica = replica;
    this.host = host;
    this.registers = registers;
    this.delivery = delivery;
    this.reported = served();
    this.reportedOfOwnGroup = reported;
  }

  /** The replica has read its store. If that ends earlier than before, reports resume there. */
  void booted() {
    // What a replica of another group has delivered says nothing about this one.
    reported = wasForeign ? reportedOfOwnGroup : reported;
    reportedOfOwnGroup = reported;
    wasForeign = isForeign() && replica.get().clusterId() != Envelope.NO_CLUSTER_ID;
    if (!isForeign()) {
      Registers.joinCluster(registers, replica.get().clusterId());
    }
    if (delivery != null && !isForeign()) {
      delivery.reached(Math.max(served().slot(), replica.get().nextSlot()), false);
    }
    reported = reported.atMost(new Position(replica.get().nextSlot(), 0));
  }

  /** Slots in the checkpoint that were not delivered before the crash are skipped permanently. */
  void restored(Effect.Restored restored) {
    if (restored.slot() > reported.slot() && !isForeign()) {
      install(new Effect.Installed(reported.slot(), restored.slot(), restored.stateDigest()));
    }
  }

  /** Takes a delivery from before the last checkpoint, which was reported before the crash. */
  void superseded(Effect.Deliver before) {
    if (delivery != null && !isForeign()) {
      delivery.delivered(before, false);
    }
  }

  void redelivered(Effect.Deliver before) {
    if (!reported.isPast(before) && !isForeign()) {
      deliver(before);
    } else if (delivery != null && !isForeign()) {
      delivery.delivered(before, false);
    }
  }

  void deliver(Effect.Deliver deliver) {
    reported = Position.after(deliver);
    boolean isNew = !served().isPast(deliver) && !isForeign();
    if (isNew) {
      serveFrom(reported);
    }
    host.delivered(deliver);
    if (delivery != null && !isForeign()) {
      delivery.delivered(deliver, isNew);
    }
  }

  void install(Effect.Installed installed) {
    reported = new Position(installed.slot(), 0);
    boolean hasSkipped = installed.slot() > served().slot() && !isForeign();
    if (hasSkipped) {
      serveFrom(reported);
    }
    if (delivery != null && !isForeign()) {
      delivery.reached(installed.slot(), hasSkipped);
    }
    host.installed(installed);
  }

  /** Service hosts get packets only while their switch is a learner. */
  void reconfigured(Effect.Reconfigured now) {
    host.reconfigured(now);
    if (delivery != null && now.inForce() && !isForeign()) {
      delivery.configure(now.configuration());
      delivery.serve(now.configuration().isLearner(replica.get().config().self()));
    }
  }

  /** The next value that the service hosts need. */
  private Position served() {
    return new Position(
        registers.get(Registers.Places.NEXT_SLOT), registers.get(Registers.Places.NEXT_INDEX));
  }

  private void serveFrom(Position next) {
    // A member that began with an empty disk has learned its cluster since the boot.
    Registers.joinCluster(registers, replica.get().clusterId());
    registers.set(Registers.Places.NEXT_SLOT, next.slot());
    registers.set(Registers.Places.NEXT_INDEX, next.index());
  }

  /** True if the replica has another group's log. Nothing of that may reach the service hosts. */
  private boolean isForeign() {
    return Registers.areOfAnotherCluster(registers, replica.get().clusterId());
  }
}
