package io.quorate.store.status;

/** Ends a call with a code and a message for the client. */
public final class StatusException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final Code code;
  private final String text;

  /** Has no stack trace, since it is an answer and not a defect. */
  StatusException(Code code, String text) {
    super(text, null, false, false);
    this.code = code;
    this.text = text;
  }

  public Code code() {
    return code;
  }

  @Override
  public String getMessage() {
    return text;
  }
}
