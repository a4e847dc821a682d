package io.quorate.fabric.trace;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One event of a timeline.
 *
 * @param timeNs nanoseconds since the run began
 * @param node where it happened; empty for the fabric as a whole
 * @param kind what kind of thing happened
 * @param peer the node at the other end of the link, for the three kinds of frame events; else
 *     empty
 * @param slot the slot that it is about, or {@link #NO_SLOT}
 * @param ballot the ballot that it is about, as {@code round.node}; empty for none
 * @param text what happened, in a few words: for a frame its message type, such as {@code ACCEPT},
 *     {@code for S3} if it is for a node further on, and {@link #REASON} and why it was lost or how
 *     it was altered
 * @param detail what only some events and runs record
 */
public record TraceEvent(
    long timeNs,
    String node,
    Kind kind,
    String peer,
    long slot,
    String ballot,
    String text,
    Detail detail) {

  /** An event without detail. */
  public TraceEvent(
      long timeNs, String node, Kind kind, String peer, long slot, String ballot, String text) {
    this(timeNs, node, kind, peer, slot, ballot, text, Detail.NONE);
  }

  /**
   * The optional fields of an event. A text is empty if it is unknown or does not apply.
   *
   * @param sentNs when the frame began this hop, or -1
   * @param from the message's original sender
   * @param to the message's final receiver
   * @param request the client's request that the event concerns, as its {@code request} event names
   *     it
   * @param role the member's role, such as {@code leader}
   * @param state the member's state, in a few words
   */
  public record Detail(
      long sentNs, String from, String to, String request, String role, String state) {
    public static final Detail NONE = new Detail(-1, "", "", "", "", "");
  }

  /** Not about a slot. */
  public static final long NO_SLOT = -1;

  /** In a frame event's text, precedes the reason for a drop or alteration. */
  public static final String REASON = ": ";

  /** The peer of a message that a member sends to a client. */
  public static final String A_CLIENT = "the client";

  private static final String VIOLATION = "VIOLATION ";

  public enum Kind {
    /** A member sent a message to the peer or, if that is empty, to all other members. */
    SEND,
    /** A frame from the peer reached the node. */
    RECEIVE,
    /**
     * A frame from the node to the peer was lost or, without a peer, a frame in the node. The text
     * gives the reason.
     */
    DROP,
    /** The node's vote completed a quorum. The value is chosen, even if no learner knows it yet. */
    CHOSEN,
    /** The node delivered the slot's value. */
    DELIVERED,
    /** The node became a candidate or the leader. */
    ELECTION,
    /** A fault began or ended, at a node or in the fabric. */
    FAULT,
    /** A client sent a request. */
    REQUEST,
    /** A client sent a request again. */
    RETRY,
    /** A client got its answer. */
    REPLY,
    /** A configuration change was requested, learned or put in force. */
    CONFIGURATION,
    /** Anything else. */
    NOTE,
    /** A member's role or state changed. */
    STATE,
    /** A member wrote a record, or its disk completed a sync. */
    DISK,
    /** A tick of a member's clock made it act. */
    TIMER;

    private final String word = name().toLowerCase(Locale.ROOT);

    /** The word in a timeline: the name in lower case. */
    public String word() {
      return word;
    }

    /** The kind with this word, or null. */
    public static @Nullable Kind ofWord(String word) {
      for (Kind kind : values()) {
        if (kind.word().equals(word)) {
          return kind;
        }
      }
      return null;
    }

    /** True for the kinds that have a peer. */
    public boolean isFrame() {
      return switch (this) {
        case SEND, RECEIVE, DROP -> true;
        case CHOSEN,
            DELIVERED,
            ELECTION,
            FAULT,
            REQUEST,
            RETRY,
            REPLY,
            CONFIGURATION,
            NOTE,
            STATE,
            DISK,
            TIMER ->
            false;
      };
    }
  }

  /** Creates the event for a violated invariant, which is repeated at the end of the timeline. */
  public static TraceEvent violation(long timeNs, String invariant, String what) {
    return at(timeNs, "", Kind.NOTE, VIOLATION + invariant + ": " + what);
  }

  /**
   * The name of the request that the event concerns, such as {@code c1.0 17}; several are separated
   * by commas. Empty if there is none, or it is not recorded.
   */
  public String requestName() {
    boolean atClient = kind == Kind.REQUEST || kind == Kind.RETRY || kind == Kind.REPLY;
    if (!atClient || !detail.request().isEmpty()) {
      return detail.request();
    }
    int end = text.indexOf(' ', text.indexOf(' ') + 1);
    return end < 0 ? text : text.substring(0, end);
  }

  /** True for an event made by {@link #violation}. */
  public boolean isViolation() {
    return kind == Kind.NOTE && node.isEmpty() && text.startsWith(VIOLATION);
  }

  public static TraceEvent at(long timeNs, String node, Kind kind, String text) {
    return new TraceEvent(timeNs, node, kind, "", NO_SLOT, "", text);
  }

  /** An event at a node that is about a slot and, unless it is empty, a ballot. */
  public static TraceEvent at(
      long timeNs, String node, Kind kind, long slot, String ballot, String text) {
    return new TraceEvent(timeNs, node, kind, "", slot, ballot, text);
  }
}
