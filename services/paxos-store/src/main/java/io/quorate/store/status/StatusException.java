package io.quorate.store.status;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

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

  /** How etcd words the reason for a refused watch. Its client compares the whole text. */
  public String asGoPrintsIt() {
    String name =
        Arrays.stream(code.name().split("_", -1))
            .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
    return "rpc error: code = " + name + " desc = " + text;
  }

  @Override
  public String getMessage() {
    return text;
  }
}
