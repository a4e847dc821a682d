package io.quorate.check.history;

import org.jspecify.annotations.Nullable;

/**
 * The function, argument and result of a client's operation, without the client's id and the times.
 * A model gets only this part of an operation.
 *
 * @param key the key, or null in a history of one object
 * @param output the result; null unless the operation succeeded, or its reply is ambiguous, or it
 *     failed with a reply that reveals something about the stored data
 */
public record Call(
    String f,
    @Nullable Object key,
    @Nullable Object input,
    @Nullable Object output,
    Outcome outcome) {

  /** Formats the call, for example as {@code cas [1 2] → fail}. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(f);
    if (key != null) {
      text.append(' ').append(Edn.print(key));
    }
    if (input != null) {
      text.append(' ').append(Edn.print(input));
    }
    switch (outcome) {
      case OK -> {
        if (output == null || !output.equals(input)) {
          text.append(" → ").append(Edn.print(output));
        }
      }
      case FAIL ->
          text.append(ReplyClaims.isClaim(output) ? " → fail " : " → ")
              .append(output == null ? "fail" : Edn.print(output));
      case INFO -> text.append(" → ? (crashed)");
    }
    return text.toString();
  }
}
