package io.quorate.fabric.script;

import io.quorate.base.file.Units;
import io.quorate.base.text.Printable;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says how a simulated client sends a request. Marks follow the request's text, so a saved run
 * shows them, and the shrinker can remove them one by one.
 *
 * @param bytes a position in the request, if the kind has one
 * @param timeNs the length of the client's pause, if the kind has one
 */
public record Mark(Kind kind, int bytes, long timeNs) {
  static final String START = "\\{";

  /** A longer pause could outlast the time in which a run must answer its last requests. */
  private static final long TIME_NS_MAX = 200_000_000;

  public enum Kind {
    /** The client pauses after the first bytes. */
    SPLIT(" BYTES TIME"),
    /** The client reads nothing for some time. */
    SLOW(" TIME"),
    /** The client sends only the first bytes, waits without reading, and resets the connection. */
    RESET(" BYTES TIME"),
    /** The client ends its half of the connection, and then reads the answer. */
    SHUTDOWN(""),
    /** The client goes on without waiting for an answer. */
    NOWAIT(""),
    /** The client's next request uses a new connection, or a new UDP port. */
    CLOSE("");

    private final String arguments;

    Kind(String arguments) {
      this.arguments = arguments;
    }

    private String form() {
      return name().toLowerCase(Locale.ROOT) + arguments;
    }

    /** A mark of a kind that has no arguments. */
    public Mark mark() {
      return new Mark(this, 0, 0);
    }
  }

  /** Reads the text between the braces. */
  static Mark parse(String text, Units.Complaint complaint) {
    for (Kind kind : Kind.values()) {
      String form = kind.form();
      if (text.matches(form.replace("BYTES", "\\d{1,9}").replace("TIME", "\\S+"))) {
        String[] words = text.split(" ", -1);
        return new Mark(
            kind,
            form.contains("BYTES") ? Integer.parseInt(words[1]) : 0,
            form.contains("TIME")
                ? Units.timeNs(complaint, words[words.length - 1], 0, TIME_NS_MAX)
                : 0);
      }
    }
    throw complaint.bad(
        "unknown mark " + Printable.quoted(text),
        Stream.of(Kind.values())
            .map(Kind::form)
            .collect(Collectors.joining(", ", "the marks are ", "")));
  }

  @Override
  public String toString() {
    return START
        + kind.form().replace("BYTES", Integer.toString(bytes)).replace("TIME", Units.time(timeNs))
        + "}";
  }
}
