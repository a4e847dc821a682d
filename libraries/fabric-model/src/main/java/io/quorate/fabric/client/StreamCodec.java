package io.quorate.fabric.client;

import org.jspecify.annotations.Nullable;

/** How requests and answers look on a connection. A character stands for one byte. */
public interface StreamCodec {
  String encode(String command);

  /** The length of the first answer; 0 while it is incomplete, and negative if it is malformed. */
  int answerLength(CharSequence received);

  /** The answer as the {@link RequestSource} takes it; null if it does not fit the command. */
  @Nullable String decode(String command, String answer);
}
