package io.quorate.hosts.qualify;

/** An experiment could not be finished; the message is one line for a person. */
public final class LabFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public enum Kind {
    /** The server did not come to listen. */
    NO_START,
    /** The server has ended or hangs. */
    BREAKDOWN,
    /** The experiment has outgrown its time or memory. */
    UNFINISHED
  }

  private final Kind kind;

  public LabFailure(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }

  String line() {
    return String.valueOf(getMessage());
  }
}
