package io.quorate.node;

import org.jspecify.annotations.Nullable;

/** A request was not executed and never will be, so it is safe to make it again. */
public final class RefusedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Why a request was refused. */
  public enum Reason {
    /** The command is longer than the group allows. */
    TOO_LARGE,
    /** Too many requests of this group are waiting at this node. */
    QUEUE_FULL,
    /** The deadline passed before a command was sent to a leader, or a read was answered. */
    TIMED_OUT,
    /** This node was removed from the group, or has not been added. */
    NOT_A_MEMBER,
    /** The change of members or of the leader is not possible. */
    INVALID_CHANGE,
    /** The node is closed, or the group was left or deleted here. */
    CLOSED,
    /** The state machine or the disk has failed. */
    FAILED,
    /** This node does not lead, or the term of a proposal has ended. */
    NOT_LEADER
  }

  private final Reason reason;

  public RefusedException(Reason reason, String message) {
    this(reason, message, null);
  }

  /** Has no stack trace: it would show only the event loop, and refusals must be cheap. */
  public RefusedException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause, true, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
