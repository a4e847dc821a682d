package io.quorate.base.json;

import io.quorate.base.disk.AtomicFile;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * JSON as plain values: {@code Map}, {@code List}, {@code String}, {@code Long}, {@code Double},
 * {@code Boolean} and null. Records, enums, paths and {@code BigDecimal}s can also be written.
 * Depth and length are limited, because documents may come from peers. May be used from any thread.
 */
public final class JsonText {

  private static final int DEPTH_MAX = 32;
  private static final int DIGITS_MAX = 64;
  private static final int NAME_CHARS_MAX = 50_000;

  /** The longest document, and the longest string in one. */
  public static final int CHARS_MAX = 16 << 20;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(DEPTH_MAX)
                  .maxDocumentLength(CHARS_MAX)
                  .maxStringLength(CHARS_MAX)
                  .maxNumberLength(DIGITS_MAX)
                  .maxNameLength(NAME_CHARS_MAX)
                  .build())
          .build();

  private JsonText() {}

  /**
   * Reads one document.
   *
   * @throws IllegalArgumentException with one line, unless the text is exactly one document
   */
  public static @Nullable Object parse(String text) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
      if (parser.nextToken() == null) {
        throw new IllegalArgumentException("expected JSON, but found nothing");
      }
      Object value = value(parser);
      if (parser.nextToken() != null) {
        throw new IllegalArgumentException("unexpected text after the JSON document");
      }
      return value;
    } catch (StreamConstraintsException e) {
      throw new IllegalArgumentException(exceededLimit(e), e);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** Jackson tells its limits apart only by the names of its own methods in the message. */
  private static String exceededLimit(StreamConstraintsException e) {
    String message = e.getOriginalMessage();
    if (message.contains("MaxNestingDepth")) {
      return "the JSON is nested deeper than " + DEPTH_MAX + " levels";
    }
    if (message.contains("MaxNumberLength")) {
      return "a number has more than " + DIGITS_MAX + " digits";
    }
    return message.contains("MaxNameLength")
        ? "a field's name has more than " + NAME_CHARS_MAX + " characters"
        : "the JSON has more than " + CHARS_MAX + " characters";
  }

  /**
   * Reads one object.
   *
   * @throws IllegalArgumentException with one line, if the text is anything else
   */
  public static JsonObject object(String text) {
    return new JsonObject(parse(text));
  }

  private static @Nullable Object value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> map(parser);
      case START_ARRAY -> list(parser);
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT -> parser.getLongValue();
      case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      default -> throw new IllegalArgumentException("not JSON: " + parser.currentToken());
    };
  }

  private static Map<String, @Nullable Object> map(JsonParser parser) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      map.put(name, value(parser));
    }
    return map;
  }

  private static List<@Nullable Object> list(JsonParser parser) {
    List<@Nullable Object> list = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      list.add(value(parser));
    }
    return list;
  }

  public static JsonObject read(Path file) throws IOException {
    return object(Files.readString(file));
  }

  /** Replaces a file atomically: a reader sees the old document or the new one. */
  public static void write(Path file, Object document) throws IOException {
    AtomicFile.replace(file, write(document) + "\n");
  }

  public static String write(@Nullable Object value) {
    return write(value, ObjectWriteContext.empty());
  }

  /** Writes a document for people, over several lines. */
  public static String writeIndented(Object value) {
    return write(
        value,
        new ObjectWriteContext.Base() {
          @Override
          public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
          }
        });
  }

  private static String write(@Nullable Object value, ObjectWriteContext layout) {
    StringWriter out = new StringWriter();
    try (JsonGenerator generator = FACTORY.createGenerator(layout, out)) {
      write(generator, value);
    }
    return out.toString();
  }

  private static void write(JsonGenerator generator, @Nullable Object value) {
    switch (value) {
      case null -> generator.writeNull();
      case Map<?, ?> map -> {
        generator.writeStartObject();
        for (Map.Entry<?, ?> each : map.entrySet()) {
          generator.writeName(JsonRecords.fieldName(each.getKey()));
          write(generator, each.getValue());
        }
        generator.writeEndObject();
      }
      case Record record -> write(generator, JsonRecords.fields(record));
      case Path path -> generator.writeString(path.toString());
      case Enum<?> word -> generator.writeString(word.name());
      case Iterable<?> list -> {
        generator.writeStartArray();
        for (Object each : list) {
          write(generator, each);
        }
        generator.writeEndArray();
      }
      case Boolean flag -> generator.writeBoolean(flag);
      case Integer number -> generator.writeNumber(number);
      case Long number -> generator.writeNumber(number);
      case Double number -> generator.writeNumber(number);
      case BigDecimal number -> generator.writeNumber(number.toPlainString());
      default -> generator.writeString(value.toString());
    }
  }
}
