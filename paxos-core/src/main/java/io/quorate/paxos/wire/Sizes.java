package io.quorate.paxos.wire;

import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.MessageSizes;

/** {@link MessageSizes} under the name that commit 8906a56 offered. */
public final class Sizes {

  /** The fixed header, the same in every message. */
  public static final int HEADER = Layout.HEADER_BYTES;

  /** What one vote takes in a PROMISE, beside its value. */
  public static final int VOTE = Layout.VOTE_HEADER_BYTES;

  /** Longest value of a message in wire version 1: its length field has 16 bits. */
  public static final int VALUE_MAX = MessageSizes.VALUE_MAX;

  private Sizes() {}

  /** What the vector takes in a message; nothing while nobody is known to have started again. */
  public static int of(Incarnations known) {
    return MessageSizes.of(known);
  }

  /** What a vector of so many entries takes, at least 1. */
  public static int ofIncarnations(int entries) {
    return MessageSizes.ofIncarnations(entries);
  }
}
