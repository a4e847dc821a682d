package io.quorate.spi;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The network, disk and clock of a member that runs an {@link OrderingProtocol}. A call that breaks
 * a rule throws, and fails a trial even if the protocol catches that. The methods of a {@link
 * Feature} work only for a protocol that names it.
 */
public interface ProtocolNode {

  /** The sender id of client requests. */
  int CLIENT = 0;

  /** This member's number, from 1 in the order of the fabric file. */
  int id();

  /** The number of members. Their ids run from 1 to this number. */
  int members();

  /**
   * Sends a frame to any member, including this one, once all earlier saves are durable.
   *
   * @throws IllegalArgumentException if there is no such member, or the frame is longer than {@link
   *     #frameBytesMax} or, with {@link Feature#LONG_MESSAGES}, than 1 MiB
   */
  void send(int to, byte[] frame);

  /**
   * As {@link #send} to each of these members, but it costs this member only one send. Each copy
   * may be lost by itself, and a copy to this member is received like any other.
   */
  default void multicast(Collection<Integer> to, byte[] frame) {
    to.forEach(each -> send(each, frame));
  }

  /**
   * The members that have a server, in ascending order. These must decide every request. Any other
   * member, such as a sequencer, need not decide anything.
   */
  default Set<Integer> serving() {
    return firstVoters();
  }

  /** The most bytes that travel in one frame. Client requests are at least 64 bytes shorter. */
  int frameBytesMax();

  /**
   * Appends a record to the member's disk. Later actions are deferred until it is durable, and are
   * discarded if the member stops first. With {@code durability: volatile} this does nothing,
   * except in a trial.
   */
  void save(byte[] record);

  /**
   * Decides a request, which the member's service instances execute in slot order. Call once per
   * slot, from 0 without gaps. After a restart, begin at 0 again, or after a {@linkplain #restore
   * snapshot}; slots already executed are skipped.
   *
   * @param request the bytes received from {@link #CLIENT}, or empty for a no-op
   */
  void decided(long slot, byte[] request);

  /**
   * Sets the member to which this member's switch sends client requests. A member that names itself
   * also gets the requests of the switches that are no members; if several do, the one with the
   * highest id gets them. At first they all go to the leader named in the fabric file.
   */
  void follow(int leader);

  /**
   * As {@link #follow(int)}, for an elected leader. A member that names itself gets the requests of
   * all switches, unless another has a later term. So a leader that is cut off keeps no clients.
   *
   * @param term higher for each later leader, and at most 2<sup>31</sup> - 1; 0 for none
   */
  default void follow(int leader, long term) {
    follow(leader);
  }

  /**
   * The value of a key under {@code paxos.settings} in the fabric file.
   *
   * @throws IllegalArgumentException if there is no such key
   */
  default String setting(String name) {
    String value = settings().get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          "there is no setting %s, only %s; pass --set paxos.settings.%1$s=VALUE, or call a trial's setting()"
              .formatted(name, settings().keySet()));
    }
    return value;
  }

  /** All of {@code paxos.settings}, in the order of their names. */
  default Map<String, String> settings() {
    return Collections.emptyMap();
  }

  /** Nanoseconds on a clock that all members share. It may begin at any value. */
  long nowNs();

  /** Random numbers that are the same whenever the run is repeated. */
  RandomGenerator random();

  /** The slot that this member must decide next. */
  default long nextSlot() {
    throw unsupported("nextSlot");
  }

  /**
   * The state after the slots that this member has decided: 500 to 5,000 bytes, the same on all
   * members. For {@link Feature#SNAPSHOTS}.
   */
  default byte[] snapshot() {
    throw unsupported("snapshot");
  }

  /**
   * Goes on from a snapshot that any member took; {@link #nextSlot} is then the first slot that is
   * not in it. The snapshot must be whole, and hold every slot that this member has decided since
   * it started. For {@link Feature#SNAPSHOTS}.
   */
  default void restore(byte[] snapshot) {
    throw unsupported("restore");
  }

  /**
   * Answers a read from the slots that this member has decided. They must hold every request that
   * any member had executed when the read arrived. For {@link Feature#READS}.
   *
   * @param read what this member, or another, got in {@link OrderingProtocol#read}
   */
  default void answer(long read) {
    throw unsupported("answer");
  }

  /**
   * The members that vote until a change is decided, in ascending order. With {@link
   * Feature#CHANGES} these are the fabric's members that are not on standby; otherwise all.
   */
  default Set<Integer> firstVoters() {
    return Collections.unmodifiableSet(
        new TreeSet<>(IntStream.rangeClosed(1, members()).boxed().toList()));
  }

  /**
   * Decides new voters. That takes a slot, as in {@link #decided}. They may be a step towards those
   * that are wanted. For {@link Feature#CHANGES}.
   */
  default void decidedVoters(long slot, Set<Integer> voters) {
    throw unsupported("decidedVoters");
  }

  private static UnsupportedOperationException unsupported(String method) {
    return new UnsupportedOperationException(method + " does not work in an exploration");
  }
}
