package io.quorate.paxos;

import io.quorate.paxos.message.Envelope;

/** The input of one step of a replica. */
public sealed interface Event {

  /** The node starts; given once, before anything else. */
  record Booted() implements Event {}

  /** The logical clock of the host moved on by one. */
  record Ticked() implements Event {}

  /** A message arrived. */
  record Received(Envelope envelope) implements Event {}

  /** The operator asks this node, if it leads, to hand over to another member. */
  record HandOver(int node) implements Event {}

  /**
   * A hint, possibly wrong, that the direct link to a member went up or down. A follower whose link
   * to the leader is down starts a pre-vote at once. Safety does not depend on hints.
   */
  record Link(int node, boolean up) implements Event {}

  /** The host itself queries the state machine, as a READ message would. */
  record Asked(Value query) implements Event {}

  /**
   * The host itself submits a value to be ordered, as a CLIENT message would. This is the only way
   * to request a configuration change. A request repeated with the same session and sequence is
   * executed once, even with a new leader.
   */
  record Proposed(Value value) implements Event {}
}
