package io.quorate.trunk.wire;

/** The other end sent bytes that are not a valid frame. The stream cannot be read further. */
public final class FrameException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** What is wrong with the bytes. */
  public enum Kind {
    PROTOCOL,
    VERSION,
    CHECKSUM,
    MALFORMED
  }

  private final Kind kind;

  FrameException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  public static FrameException malformed(String message) {
    return new FrameException(Kind.MALFORMED, message);
  }

  public Kind kind() {
    return kind;
  }
}
