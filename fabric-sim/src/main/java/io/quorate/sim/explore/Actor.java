package io.quorate.sim.explore;

import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.trace.TraceEvent;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A member's program, through all its starts. It is deterministic: a state is reached again by
 * repeating the calls that led to it. Each step returns what the host is to do, in order.
 */
interface Actor {

  /** The name of the value that fills a gap. */
  String NO_OP = "no-op";

  /** Something that a step asks of the host. */
  sealed interface Act {}

  /** Append a record to the disk. What follows waits until it is durable. */
  record Save(Object record) implements Act {}

  record Send(int to, Object message) implements Act {}

  /** The member has decided a slot. The value is named as in timelines, which show the text. */
  record Decide(long slot, String value, String text) implements Act {}

  /** The member has installed a snapshot, and goes on at this slot. */
  record Install(long slot) implements Act {}

  /** The member replies to a client. */
  record Answer(String request, String text) implements Act {}

  /** What the acts before it mean for the group's {@link Past}. The host has nothing to do. */
  record Establish(Past.Fact fact) implements Act {}

  /** The first record of a disk that has replaced a lost one. */
  record Erased() {}

  /** How a timeline shows a message or a record. */
  record Caption(String text, long slot, String ballot) {
    Caption(String text) {
      this(text, TraceEvent.NO_SLOT, "");
    }
  }

  /**
   * Starts with empty memory.
   *
   * @param start counts from 1
   */
  List<Act> start(int start, List<Object> saved);

  /** Discards all that a crash loses. */
  void stop();

  List<Act> receive(int from, Object message);

  /** A client's request, numbered from 1. */
  List<Act> request(int number);

  /** A read, an operator's request or a tick. Only the scopes of Quorate's replica have these. */
  default List<Act> take(Stimulus stimulus) {
    throw new UnsupportedOperationException(stimulus.toString());
  }

  /** Lets time pass until the member acts; returns false if it never does. */
  boolean timeOut(List<Act> acts);

  /**
   * Checks an act as it is carried out, and adds what it means for the group's {@link Past}.
   *
   * @throws BrokenRule if this member's own past forbids it
   */
  void witness(Act act, List<Past.Fact> facts);

  /** The name of the request that a stimulus brings. */
  String nameOf(Stimulus request);

  /** Adds the facts that the end of a step establishes. */
  default void stepped(List<Past.Fact> facts) {}

  /** The situations of the steps since the last call. */
  default Set<Situation> takeSituations() {
    return EnumSet.noneOf(Situation.class);
  }

  /** Adds everything on which later steps and checks depend, except the disk. */
  void addTo(Fingerprint fingerprint);

  Caption caption(Act act);

  String role();

  String state();

  /** A request's name in timelines and violations. */
  static String requestName(long session, long sequence) {
    return "c1." + (session - 1) + " " + sequence;
  }
}
