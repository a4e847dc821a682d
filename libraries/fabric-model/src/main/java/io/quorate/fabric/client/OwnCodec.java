package io.quorate.fabric.client;

import io.quorate.spi.StreamService;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Requests and answers as a user's service defines them. */
record OwnCodec(StreamService service) implements StreamCodec {
  @Override
  public String encode(String command) {
    return new String(service.encodeRequest(command), StandardCharsets.ISO_8859_1);
  }

  @Override
  public int answerLength(CharSequence received) {
    return decode("", received.toString()) == null ? 0 : received.length();
  }

  @Override
  public @Nullable String decode(String command, String answer) {
    return service.decodeAnswer(answer.getBytes(StandardCharsets.ISO_8859_1));
  }
}
