package io.quorate.hosts.process;

/**
 * A {@link ServerProcess} has not finished a step, and has ended. The message of a crash or a hang
 * is the same in every run.
 */
public final class ServerFailure extends RuntimeException {

  private static final long serialVersionUID = 1;

  public enum Kind {
    /** The machine lacks something, such as a C compiler. */
    UNAVAILABLE,
    /** The server has ended or hung during its start. */
    NO_START,
    CRASH,
    HANG
  }

  private final Kind kind;
  private final String lastWords;

  ServerFailure(Kind kind, String message, String lastWords) {
    super(message);
    this.kind = kind;
    this.lastWords = lastWords;
  }

  static ServerFailure unavailable(String message) {
    return new ServerFailure(Kind.UNAVAILABLE, message, "");
  }

  public Kind kind() {
    return kind;
  }

  /** The last line of the server's output, fit for a terminal; empty if there is none. */
  public String lastWords() {
    return lastWords;
  }
}
