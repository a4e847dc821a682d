package io.quorate.fabric.trace;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Reads a {@link TimelineFile} back, an event at a time. */
public final class TimelineReader {

  /** Maximum line length; typical lines have a few hundred characters. */
  private static final int LINE_CHARS_MAX = 100_000;

  private static final int DIGITS_MAX = 18;
  private static final String TIME = "{\"time\":";
  private static final String NODE = ",\"node\":\"";
  private static final String SLOT = "\"slot\"";

  private static final JsonFactory JSON = new JsonFactory();

  private final String file;
  private int lineNumber;

  private TimelineReader(String file) {
    this.file = file;
  }

  /**
   * Passes each event of the file to the consumer.
   *
   * @throws BadFile if the file is unreadable or malformed
   */
  public static void read(Path file, Consumer<TraceEvent> events) {
    read(file, TimelineFilter.ALL, events);
  }

  /**
   * As above, but may leave out events whose time or slot the filter rejects. Their lines are not
   * parsed, which saves most of the work. Violations are never left out.
   */
  static void read(Path file, TimelineFilter wanted, Consumer<TraceEvent> events) {
    TimelineReader reader = new TimelineReader(file.toString());
    try (BufferedReader lines = TimelineFile.lines(file)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        reader.lineNumber++;
        if (!line.isBlank() && !isPlainlyOutside(line, wanted)) {
          events.accept(reader.event(line));
        }
      }
    } catch (NoSuchFileException e) {
      throw BadFile.whole(file.toString(), FileErrors.of(file, e), "name a run directory");
    } catch (IOException e) {
      throw BadFile.whole(
          file.toString(), "cannot be read: " + FileErrors.of(file, e), "name a run directory");
    }
  }

  /** Judges only the lines of events at a node, as {@link TimelineWriter} writes them. */
  private static boolean isPlainlyOutside(String line, TimelineFilter wanted) {
    int timeEnd = line.startsWith(TIME) ? digitsEnd(line, TIME.length()) : -1;
    if (timeEnd < 0 || !line.startsWith(NODE, timeEnd) || !line.endsWith("}")) {
      return false;
    }
    long timeNs = Long.parseLong(line, TIME.length(), timeEnd, 10);
    if (timeNs < wanted.fromNs() || timeNs > wanted.toNs()) {
      return true;
    }
    if (wanted.slotMin() == TimelineFilter.ALL_SLOTS) {
      return false;
    }
    int key = line.indexOf(SLOT, timeEnd);
    if (key < 0) {
      return true;
    }
    int slotStart = key + SLOT.length() + 1;
    int slotEnd = digitsEnd(line, slotStart);
    if (slotEnd < 0) {
      return false;
    }
    long slot = Long.parseLong(line, slotStart, slotEnd, 10);
    return slot < wanted.slotMin() || slot > wanted.slotMax();
  }

  /** Where a number ends; -1 if there is none, or if it may not fit a long. */
  private static int digitsEnd(String line, int start) {
    int end = start;
    while (end < line.length() && line.charAt(end) >= '0' && line.charAt(end) <= '9') {
      end++;
    }
    return end == start || end - start > DIGITS_MAX ? -1 : end;
  }

  private TraceEvent event(String line) {
    if (line.length() > LINE_CHARS_MAX) {
      throw bad(1, "a line of " + line.length() + " characters");
    }
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), line)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw bad(1, "not a JSON object");
      }
      return fields(parser);
    } catch (StreamReadException e) {
      throw bad(e.getLocation().getColumnNr(), "bad JSON: " + e.getOriginalMessage());
    } catch (StreamConstraintsException e) {
      throw bad(1, "a number or name is too long, or the JSON is nested too deeply");
    }
  }

  private TraceEvent fields(JsonParser parser) {
    long timeNs = -1;
    long slot = TraceEvent.NO_SLOT;
    long sentNs = -1;
    Map<String, String> texts = new LinkedHashMap<>();
    TraceEvent.@Nullable Kind kind = null;
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      switch (name) {
        case "time" -> timeNs = number(parser, name);
        case "slot" -> slot = number(parser, name);
        case "sent" -> sentNs = number(parser, name);
        case "node", "peer", "ballot", "text", "from", "to", "request", "role", "state" ->
            texts.put(name, string(parser, name));
        case "kind" -> kind = TraceEvent.Kind.ofWord(string(parser, name));
        default -> parser.skipChildren();
      }
    }
    if (timeNs < 0 || kind == null) {
      throw bad(1, timeNs < 0 ? "the event has no time" : "the event's kind is missing or unknown");
    }
    UnaryOperator<String> text = name -> texts.getOrDefault(name, "");
    return new TraceEvent(
        timeNs,
        text.apply("node"),
        kind,
        text.apply("peer"),
        slot,
        text.apply("ballot"),
        text.apply("text"),
        new TraceEvent.Detail(
            sentNs,
            text.apply("from"),
            text.apply("to"),
            text.apply("request"),
            text.apply("role"),
            text.apply("state")));
  }

  private long number(JsonParser parser, String field) {
    if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT
        || parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
        || parser.getLongValue() < 0) {
      throw bad(parser.currentTokenLocation().getColumnNr(), field + " is not a whole number");
    }
    return parser.getLongValue();
  }

  private String string(JsonParser parser, String field) {
    if (parser.currentToken() != JsonToken.VALUE_STRING) {
      throw bad(parser.currentTokenLocation().getColumnNr(), field + " is not a string");
    }
    return parser.getString();
  }

  private BadFile bad(int column, String what) {
    return BadFile.at(
        file, lineNumber, column, what, "each line is one event; see docs/test/trace.md");
  }
}
