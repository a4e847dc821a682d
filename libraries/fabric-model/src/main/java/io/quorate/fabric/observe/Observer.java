package io.quorate.fabric.observe;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;

/**
 * Watches a running fabric. Nodes are named by Paxos node id. Called in the order in which things
 * happen; an observer changes nothing.
 */
public interface Observer {

  /** A client's value was put into the fabric, stamped with its session and sequence. */
  default void submitted(Value value) {}

  /** A replica sends a message, to one node or (0) to all others. */
  default void sent(int node, int to, Message message) {}

  /** A replica read a message. */
  default void received(int node, int from, Message message) {}

  /** A replica is about to be given a tick of its clock. */
  default void ticked(int node) {}

  /** The replica of a node starts again and remembers nothing. */
  default void started(int node, int incarnation) {}

  /** The replica of a node has recovered its promises and votes. */
  default void recovered(int node, RecoveredState memory) {}

  /** A replica's disk has these records, in this order after those before, from now on. */
  default void durable(int node, List<StoreRecord> records) {}

  /**
   * A replica's disk was exchanged for one that holds what is told next, if anything.
   *
   * @param nextSlot the slot that its replica goes on with
   */
  default void diskExchanged(int node, long nextSlot) {}

  /**
   * A state machine's replica starts from its disk, and delivers again what it had not recorded.
   *
   * @param nextSlot the first slot whose delivery is not on the disk
   */
  default void resumed(int node, long nextSlot) {}

  /** A replica delivered a slot. */
  default void delivered(int node, Effect.Deliver delivery) {}

  /** The fast path has given hosts a packet, which its replica has yet to deliver. */
  default void deliveredAhead(int node, Effect.Deliver delivery) {}

  /** A replica went on at a later slot, with a snapshot of another's state. */
  default void installed(int node, Effect.Installed installed) {}

  /** A configuration is known to a replica, or in force there. */
  default void reconfigured(int node, Effect.Reconfigured told) {}

  /** A member of a user's protocol is about to get a read; reads count from 0. */
  default void readAsked(int node, long read) {}

  /** A member of a user's protocol answers a read from the state before a slot. */
  default void readAnswered(int node, long read, long nextSlot) {}

  /** A client sent a frame into the fabric. */
  default void asked(byte[] frame) {}

  /** The fabric sent a frame to a client. */
  default void answered(byte[] frame) {}
}
