package io.quorate.check.parse;

import io.quorate.check.collect.Interner;
import io.quorate.check.guess.EventSink;
import io.quorate.check.guess.RawEvent;
import io.quorate.check.history.Canonical;
import io.quorate.check.history.MalformedHistory;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Parses a JSON history: a sequence or an array of event objects. */
final class JsonHistory {
  /** Also accepts comments, trailing commas and Python's NaN. */
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION) // Else a message has no line.
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(1_000).build())
          .build();

  /** Beyond this a double no longer tells whole numbers apart. */
  private static final double EXACT_MAX = 1L << 53;

  private final JsonParser json;
  private final EventSink sink;
  private final RawEvent raw;
  private final Interner interner = new Interner();

  JsonHistory(Reader reader, EventSink sink) {
    this.json = FACTORY.createParser(ObjectReadContext.empty(), reader);
    this.sink = sink;
    this.raw = sink.newRawEvent();
  }

  void read() throws IOException {
    try {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        switch (token) {
          case START_OBJECT -> event();
          case START_ARRAY -> events();
          default -> throw malformed("an event must be an object");
        }
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      String reason = e.getOriginalMessage().lines().findFirst().orElse("malformed");
      throw malformed("invalid JSON: " + withoutInternals(reason));
    }
  }

  /** The parser's reason without the names of its settings. */
  private static String withoutInternals(String reason) {
    return reason
        .replaceAll("\\[Source: [^;]*; line: (\\d+), column: (\\d+)\\]", "line $1, column $2")
        .replaceAll(", from `[^`]*`", "");
  }

  private void events() {
    for (JsonToken token = json.nextToken();
        token != JsonToken.END_ARRAY;
        token = json.nextToken()) {
      if (token != JsonToken.START_OBJECT) {
        throw malformed("an event must be an object");
      }
      event();
    }
  }

  private void event() {
    raw.clear(line());
    while (json.nextToken() != JsonToken.END_OBJECT) {
      String field = json.currentName();
      json.nextToken();
      if (!raw.set(field, value())) {
        throw malformed("an event has \"" + field + "\" twice; remove one of them");
      }
    }
    sink.accept(raw);
  }

  /** The value whose first token is the present one; nesting is bounded by the parser. */
  private @Nullable Object value() {
    return switch (json.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_STRING -> text();
      case VALUE_NUMBER_INT -> number();
      case VALUE_NUMBER_FLOAT -> fraction();
      case START_ARRAY -> array();
      case START_OBJECT -> object();
      default -> throw malformed("a value is missing");
    };
  }

  private String text() {
    int from = json.getStringOffset();
    return interner.of(json.getStringCharacters(), from, from + json.getStringLength());
  }

  private @Nullable Object number() {
    return json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
        ? Canonical.of(json.getNumberValue())
        : (Object) json.getLongValue();
  }

  /** JSON has one kind of number: where one program writes 1, another writes 1.0. */
  private Object fraction() {
    double number = json.getDoubleValue();
    boolean whole = number == Math.rint(number) && Math.abs(number) < EXACT_MAX;
    return whole ? (Object) (long) number : (Object) number;
  }

  private List<@Nullable Object> array() {
    List<@Nullable Object> list = new ArrayList<>(2);
    while (json.nextToken() != JsonToken.END_ARRAY) {
      list.add(value());
    }
    return Canonical.immutable(list);
  }

  private Map<@Nullable Object, @Nullable Object> object() {
    Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
    while (json.nextToken() != JsonToken.END_OBJECT) {
      String field = json.currentName();
      json.nextToken();
      map.put(field, value());
    }
    return Collections.unmodifiableMap(map);
  }

  private long line() {
    return json.currentLocation().getLineNr();
  }

  private MalformedHistory malformed(String reason) {
    return new MalformedHistory(sink.file(), line(), reason);
  }
}
