package io.quorate.hosts.qualify;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.hosts.step.Step;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a user's real client has sent to a server. {@code qualify --record} saves a recording, and
 * simulated clients play it. docs/internals/live-runs.md has the format.
 */
public record Recording(boolean isTcp, List<Event> events) {

  /** The longest text that is read. */
  public static final int CHARS_MAX = 64 << 20;

  private static final String MARK = "quorate recording ";
  private static final String REMEDY = "record the client again with qualify --record";
  private static final String ESCAPED = "\r\n\t\"\\";
  private static final String ESCAPES = "rnt\"\\";
  private static final long US = 1_000;

  private static final Pattern LINE =
      Pattern.compile(
          "(?s)(\\d{1,15})\\s+([1-9]\\d{0,8})\\s+(\\d{1,18})\\s+(?:(open|end|reset)|send\\s+\"(.*)\")");

  /** A recording of UDP has only {@link #SEND}. */
  public enum Kind {
    OPEN,
    SEND,
    /** The client sends no more, but may still read. */
    END,
    RESET
  }

  /**
   * One thing that a client has done.
   *
   * @param timeNs since the first event
   * @param client numbers the connections or the UDP sockets from 1
   * @param received the bytes of TCP, or the datagrams, that this client had got before
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Event(long timeNs, int client, Kind kind, long received, byte[] bytes) {}

  public Recording {
    events = List.copyOf(events);
  }

  /** True if the text begins as a recording of any format does. */
  public static boolean isRecording(String text) {
    return text.startsWith(MARK) || text.startsWith("\uFEFF" + MARK);
  }

  /** Throws {@link BadFile} unless the file is a recording. */
  public static Recording read(Path file) {
    StringBuilder text = new StringBuilder();
    try (BufferedReader in = TextFile.lines(file)) {
      char[] part = new char[1 << 16];
      for (int count; text.length() <= CHARS_MAX && (count = in.read(part)) >= 0; ) {
        text.append(part, 0, count);
      }
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read", "check the file's name and rights");
    }
    return parse(file.toString(), text.toString());
  }

  /** Throws {@link BadFile} unless the text is a recording. */
  public static Recording parse(String fileName, String text) {
    if (text.length() > CHARS_MAX) {
      throw BadFile.whole(fileName, "is longer than 64 MiB", "record a client that does less");
    }
    List<String> lines = text.lines().map(String::strip).toList();
    if (!isRecording(text) || !lines.getFirst().matches(".?" + MARK + "1 (tcp|udp)")) {
      throw BadFile.at(fileName, 1, 0, "is not a recording of format 1", REMEDY);
    }
    boolean isTcp = lines.getFirst().endsWith("tcp");
    List<Event> events = new ArrayList<>();
    Map<Integer, Kind> latest = new TreeMap<>();
    for (int index = 1; index < lines.size(); index++) {
      if (lines.get(index).isEmpty() || lines.get(index).startsWith("#")) {
        continue;
      }
      try {
        Event event = eventOf(lines.get(index));
        require(events.isEmpty() || events.getLast().timeNs <= event.timeNs, "the time runs back");
        if (isTcp) {
          Kind before = latest.put(event.client, event.kind);
          require(before != null || event.kind == Kind.OPEN, "the connection was not opened");
          require(before == null || event.kind != Kind.OPEN, "the connection was opened before");
          require(
              before != Kind.RESET && (before != Kind.END || event.kind == Kind.RESET),
              "the connection has ended");
        } else {
          require(event.kind == Kind.SEND, "UDP has no connections");
          require(event.bytes.length <= Step.PAYLOAD_BYTES_MAX, "the datagram is too long");
        }
        events.add(event);
      } catch (IllegalArgumentException e) {
        throw BadFile.at(
            fileName,
            index + 1,
            0,
            String.valueOf(e.getMessage()),
            "correct the line, or " + REMEDY);
      }
    }
    return new Recording(isTcp, events);
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalArgumentException(problem);
    }
  }

  private static Event eventOf(String line) {
    Matcher words = LINE.matcher(line);
    require(words.matches(), "expected three numbers, and then open, end, reset or send \"BYTES\"");
    boolean sends = words.group(4) == null;
    return new Event(
        Long.parseLong(words.group(1)) * US,
        Integer.parseInt(words.group(2)),
        sends ? Kind.SEND : Kind.valueOf(words.group(4).toUpperCase(Locale.ROOT)),
        Long.parseLong(words.group(3)),
        sends ? unescaped(words.group(5).getBytes(StandardCharsets.UTF_8)) : new byte[0]);
  }

  private static byte[] unescaped(byte[] text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int at = 0; at < text.length; at++) {
      if (text[at] != '\\') {
        bytes.write(text[at]);
      } else if (at + 1 < text.length && ESCAPES.indexOf(text[at + 1]) >= 0) {
        bytes.write(ESCAPED.charAt(ESCAPES.indexOf(text[++at])));
      } else {
        require(
            at + 3 < text.length
                && text[at + 1] == 'x'
                && HexFormat.isHexDigit(text[at + 2])
                && HexFormat.isHexDigit(text[at + 3]),
            "a backslash must begin \\r, \\n, \\t, \\\", \\\\ or \\xHH");
        bytes.write(
            HexFormat.fromHexDigit(text[at + 2]) << 4 | HexFormat.fromHexDigit(text[at + 3]));
        at += 3;
      }
    }
    return bytes.toByteArray();
  }

  /** The bytes in double quotes, as printable ASCII. */
  static String quoted(byte[] bytes) {
    StringBuilder text = new StringBuilder("\"");
    for (byte each : bytes) {
      if (ESCAPED.indexOf(each) >= 0) {
        text.append('\\').append(ESCAPES.charAt(ESCAPED.indexOf(each)));
      } else if (each >= ' ' && each <= '~') {
        text.append((char) each);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(each));
      }
    }
    return text.append('"').toString();
  }

  /** The text of the file. Times are rounded down to microseconds. */
  public String text() {
    StringBuilder text = new StringBuilder(MARK + (isTcp ? "1 tcp\n" : "1 udp\n"));
    for (Event each : events) {
      text.append(each.timeNs / US)
          .append(' ')
          .append(each.client)
          .append(' ')
          .append(each.received);
      text.append(' ').append(each.kind.name().toLowerCase(Locale.ROOT));
      text.append(each.kind == Kind.SEND ? " " + quoted(each.bytes) : "").append('\n');
    }
    return text.toString();
  }
}
