package io.quorate.fabric.link;

/** Why a link dropped a frame. */
public enum DropReason {
  /** Its payload is longer than the link's MTU. */
  TOO_LONG(0, "longer than the MTU"),
  /** The link had no carrier when the frame was sent. */
  NO_CARRIER(1, "no carrier"),
  /** The link lost its carrier while the frame was in it. */
  CARRIER_LOST(2, "carrier lost in flight"),
  /** The transmit queue was full. */
  QUEUE_FULL(3, "queue full"),
  /** The direction is blocked by a partition. */
  BLOCKED(4, "blocked by a partition"),
  /** Random loss configured for the link. */
  LINK_LOSS(5, "link loss"),
  /** Loss injected by a fault. */
  FAULT_LOSS(6, "injected loss"),
  /** The receiving node was down or could accept no more frames. */
  NODE_DOWN(7, "node down");

  /** The exclusive upper bound of the codes. */
  public static final int CODES = 8;

  private final int code;
  private final String text;

  DropReason(int code, String text) {
    this.code = code;
    this.text = text;
  }

  /** The code used in trace digests. It must not change when reasons are added. */
  public int code() {
    return code;
  }

  /** The description shown in traces. */
  public String text() {
    return text;
  }
}
