package io.quorate.check.history;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/** Writes a history as JSON objects, one per line. */
final class JsonWriter {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .rootValueSeparator("\n")
          .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(1_000).build())
          .build();

  private final JsonGenerator json;

  private JsonWriter(JsonGenerator json) {
    this.json = json;
  }

  static void write(History history, Writer out) throws IOException {
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
      JsonWriter lines = new JsonWriter(json);
      Declaration.forEachWritten(
          history,
          (event, further) -> lines.event((long) event.process(), event, further),
          note -> lines.event(note.process(), note.asEvent(), Map.of()));
      if (history.eventCount() > 0) {
        json.writeRaw('\n');
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  private void event(Object process, Event event, Map<String, Object> further) {
    json.writeStartObject();
    field("process", process);
    json.writeStringProperty("type", event.type().word());
    json.writeStringProperty("f", event.f());
    if (event.key() != null) {
      field("key", event.key());
    }
    field("value", event.value());
    if (event.error() != null) {
      field("error", event.error());
    }
    if (event.timeNs() != Event.NO_TIME) {
      json.writeNumberProperty("time", event.timeNs());
    }
    json.writeNumberProperty("index", event.index());
    if (event.position() != Event.NO_POSITION) {
      json.writeNumberProperty("position", event.position());
    }
    for (Map.Entry<String, Object> each : further.entrySet()) {
      field(each.getKey(), each.getValue());
    }
    json.writeEndObject();
  }

  private void field(String name, @Nullable Object value) {
    json.writeName(name);
    value(value);
  }

  private void value(@Nullable Object value) {
    switch (value) {
      case null -> json.writeNull();
      case String s -> json.writeString(s);
      case Boolean b -> json.writeBoolean(b);
      case Long n -> json.writeNumber(n);
      case Double d -> json.writeNumber(d);
      case BigInteger n -> json.writeNumber(n);
      case BigDecimal n -> json.writeNumber(n);
      case Keyword k -> json.writeString(k.name());
      case Tagged t -> value(t.value());
      case Ambiguous u -> value(u.answer());
      case List<?> list -> array(list);
      case Set<?> set -> array(set);
      case Map<?, ?> map -> object(map);
      default -> json.writeString(value.toString());
    }
  }

  private void array(Iterable<?> elements) {
    json.writeStartArray();
    for (Object element : elements) {
      value(element);
    }
    json.writeEndArray();
  }

  private void object(Map<?, ?> map) {
    json.writeStartObject();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      field(fieldName(entry.getKey()), entry.getValue());
    }
    json.writeEndObject();
  }

  private static String fieldName(@Nullable Object key) {
    return switch (key) {
      case String s -> s;
      case Keyword k -> k.name();
      case null, default -> Edn.print(key);
    };
  }
}
