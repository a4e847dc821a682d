package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.paxos.wire.EtherType;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The numbers of the programs that {@code run_code:N} names. */
public final class Programs {

  /** A client's value, at the leader. */
  public static final int ON_CLIENT = 1;

  /** A proposal, at every acceptor. */
  public static final int ON_ACCEPT = 2;

  /** A vote, at every learner. */
  public static final int ON_LEARN = 3;

  /** Elections, heartbeats, repair and snapshots. */
  public static final int ON_CONTROL = 4;

  /** A client's packet enters the fabric. */
  public static final int INGRESS = 5;

  /** A service host's answer enters the fabric. */
  public static final int ON_REPLY = 6;

  /** The hosts' votes at a client's edge, and other notes between switches about hosts. */
  public static final int CONSOLIDATE = 7;

  /** Answers ARP requests for the fabric's addresses. */
  public static final int PROXY_ARP = 8;

  /** The highest number; all from 1 to this exist. */
  public static final int LAST = PROXY_ARP;

  /** A segment or a gathered datagram of a client enters the fabric. No flow can name this one. */
  public static final int STREAM = LAST + 1;

  /**
   * As {@link #INGRESS}, but the edge keeps a datagram for a shared entry. No flow can name this
   * one.
   */
  public static final int GATHER = LAST + 2;

  /** The fast path has wrapped a client's packet in this frame. No flow can name this one. */
  public static final int STAMPED = LAST + 3;

  /** The fast path has proposed this frame's value. No flow can name this one. */
  public static final int PROPOSED = LAST + 4;

  /** The leader proposes the requests that wait for a batch. No flow can name this one. */
  public static final int WAITING = LAST + 5;

  /** As {@link #ON_CLIENT}, for a value that may be a read of the key-value service. */
  public static final int ON_KEY_VALUE = LAST + 6;

  private static final Set<EtherType> CONTROL =
      Collections.unmodifiableSet(
          EnumSet.complementOf(
              EnumSet.of(
                  EtherType.CLIENT,
                  EtherType.READ,
                  EtherType.REPLY,
                  EtherType.REFUSAL,
                  EtherType.ACCEPT,
                  EtherType.CUSTOM,
                  EtherType.LEARN)));

  private Programs() {}

  /** The messages that {@link #ON_CONTROL} is for: all between members but ACCEPT and LEARN. */
  public static Set<EtherType> control() {
    return CONTROL;
  }

  /** The types that a fabric's switches exchange. */
  public static List<EtherType> types(Fabric fabric) {
    return Stream.of(EtherType.values())
        .filter(each -> each != EtherType.CUSTOM || fabric.ownProtocol() != null)
        .toList();
  }

  /** True if there is a program with this number. */
  public static boolean exists(int program) {
    return program >= ON_CLIENT && program <= LAST;
  }
}
