package io.quorate.fabric.switchprogram;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.wire.EtherType;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The program that orders requests on a group member: Paxos or a user's protocol. */
public sealed interface MemberProgram permits PaxosProcess, ProtocolProcess {

  /** Processes a frame, or drops it if its type is not among those expected. */
  Verdict run(Frame frame, Set<EtherType> expected);

  /** Takes an event other than a frame. A user's protocol only boots and ticks. */
  void step(Event event);

  /** Drops the effects that wait for the disk. */
  void stop();

  /** The slot that the member delivers next. */
  long nextSlot();

  /** True if a record did not fit. The member ignores all events until it restarts. */
  boolean isFull();

  /** The factory of a program that steps this replica. */
  static Factory paxos(Replica replica) {
    return (host, counters, registers, delivery) ->
        new PaxosProcess(replica, host, counters, registers, delivery);
  }

  @FunctionalInterface
  interface Factory {

    /**
     * Creates the program for a starting member.
     *
     * @param registers record delivery progress
     * @param delivery sends ordered packets to the local hosts; null with state-machine delivery
     */
    MemberProgram make(
        ProgramHost host,
        ProgramCounters counters,
        Registers registers,
        @Nullable HostSide delivery);
  }
}
