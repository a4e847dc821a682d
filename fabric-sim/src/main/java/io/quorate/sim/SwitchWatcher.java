package io.quorate.sim;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the events of a run's switches, for observers, traces and progress. */
public interface SwitchWatcher {

  /** A client's value was stamped at the fabric's edge. */
  void submitted(SimulatedInstance at, Value value);

  /** The replica of a switch read a message. */
  void received(SimulatedInstance at, int from, Message message);

  /** The replica of a switch sends a message, to one node or (0) to all others. */
  void sent(SimulatedInstance at, int to, Message message);

  /** The replica of a switch is about to be given a tick of its clock. */
  void ticked(SimulatedInstance at);

  /** The member of a switch is about to start or restart. */
  default void booting(SimulatedInstance at) {}

  /** The member appended a record to its disk, which ends at this offset. */
  default void written(SimulatedInstance at, long end, byte[] record) {}

  /** The member is about to learn that its disk is durable below this offset. */
  default void synced(SimulatedInstance at, long durable) {}

  /** Everything that followed from the last event at the member's switch has happened. */
  default void stepped(SimulatedInstance at) {}

  /** The replica of a switch delivered a slot. */
  void delivered(SimulatedInstance at, Effect.Deliver delivery);

  /** The fast path has given hosts a packet, which its replica has yet to deliver. */
  default void deliveredAhead(SimulatedInstance at, Effect.Deliver delivery) {}

  /** The replica of a switch went on at a later slot, with a snapshot of another's state. */
  void installed(SimulatedInstance at, Effect.Installed installed);

  /**
   * A replica found that these members, too many to recover, have lost their state; an empty list
   * withdraws the report.
   */
  void memoryLost(SimulatedInstance at, List<Integer> members);

  /** The replica of a switch starts again and remembers nothing. */
  void started(SimulatedInstance at, int incarnation);

  /** The disk of a switch's replica was exchanged for one that holds no more than this. */
  default void diskExchanged(SimulatedInstance at, Recovered holds) {}

  /** A replica has recovered its state; the watcher must not change it. */
  void recovered(SimulatedInstance at, Replica replica);

  /** These bytes of the log of a switch's replica, from this offset on, are durable now. */
  void durable(SimulatedInstance at, long from, byte[] bytes);

  /** The replica of a switch knows a configuration, or has it in force. */
  void reconfigured(SimulatedInstance at, Effect.Reconfigured reconfigured);

  /** The operator asks the switch for a reconfiguration. */
  void changeAsked(SimulatedInstance at, Value change);

  /**
   * A requested change is in force or was refused.
   *
   * @param requested in words
   * @param outcome why it cannot be; null if it is in force
   */
  void changeSettled(String requested, @Nullable String outcome);

  /** A member of a user's protocol is about to be told which voters are wanted. */
  default void votersAsked(SimulatedInstance at) {}

  /** A member of a user's protocol took a snapshot of the state before a slot. */
  default void snapshotTaken(SimulatedInstance at, long nextSlot) {}

  /** A member of a user's protocol is about to get a read. */
  default void readAsked(SimulatedInstance at, long read) {}

  /** A member of a user's protocol answers a read from the state before a slot. */
  default void readAnswered(SimulatedInstance at, long read, long nextSlot) {}

  /** A member of a user's protocol is about to send the first part of a long message. */
  default void sendsInParts(SimulatedInstance at, Message.Custom first, byte[] message) {}

  /** The switch now points its client flows to this node; 0 = to nobody. */
  void leaderChanged(SimulatedInstance at, int leader, Ballot ballot);

  /** The switch has noticed something about service hosts. */
  default void noted(SimulatedInstance at, HostEvent event) {}

  /** The switch crashed, restarted, was paused or went on; one word. */
  void conditionChanged(SimulatedInstance at, String condition);
}
