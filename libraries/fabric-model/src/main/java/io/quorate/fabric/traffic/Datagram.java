package io.quorate.fabric.traffic;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A UDP datagram between a client and the service, as seen at the client's port.
 *
 * @param request true if the client sent it
 * @param socket the client's address and port, such as {@code 10.0.0.1:40000}
 * @param timeNs when it was seen; later datagrams of a capture have later times
 * @param payload one ISO 8859-1 character for each byte
 */
public record Datagram(boolean request, String socket, long timeNs, String payload) {
  private static final int SHOWN_CHARS_MAX = 60;

  byte[] bytes() {
    return payload.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** The payload as UTF-8, or byte by byte if it is not valid UTF-8. */
  String text() {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes())).toString();
    } catch (CharacterCodingException binary) {
      return payload;
    }
  }

  /** The start of a text from the network, quoted and safe to print. */
  static String quoted(String text) {
    StringBuilder shown = new StringBuilder("\"");
    text.chars()
        .limit(SHOWN_CHARS_MAX)
        .forEach(each ->
            shown.append(
                each >= ' ' && each <= '~'
                    ? Character.toString(each)
                    : String.format(Locale.ROOT, "\\x%02x", each)));
    return shown.append(text.length() > SHOWN_CHARS_MAX ? "...\"" : "\"").toString();
  }
}
