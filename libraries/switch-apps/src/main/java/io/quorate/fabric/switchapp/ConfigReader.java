package io.quorate.fabric.switchapp;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.pipeline.App;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Fills a record from an app's {@code config:}, by the names and types of its components. */
final class ConfigReader {

  private static final long NS_PER_S = 1_000_000_000L;

  private static final int SPAN_MAX = 0xffff;

  /** What examples write in the place of a setting. */
  private static final Pattern PLACEHOLDER = Pattern.compile("(?i)key\\d*|\\.\\.\\.");

  private ConfigReader() {}

  /** Throws {@link BadFile} at the first setting that is wrong. */
  static <C extends Record> C read(App app, SwitchApp<C> code) {
    Class<?> type =
        configType(code.getClass())
            .orElseThrow(() ->
                AppErrors.refusal(
                    "its class does not name a config record",
                    "write \"implements SwitchApp<Config>\""));
    for (Entry.Keyed each : app.settings().table("settings").values()) {
      refusePlaceholder(each.key(), code.names().getFirst(), keys(type));
    }
    @SuppressWarnings("unchecked") // The class names this type as its argument for C.
    C config = (C) record(type, app.settings(), "the config of " + Entry.quoted(app.name()));
    return config;
  }

  /** The record among the type arguments of a supertype that is a {@link SwitchApp}. */
  private static Optional<Class<?>> configType(Type type) {
    Class<?> raw = raw(type);
    if (!SwitchApp.class.isAssignableFrom(raw)) {
      return Optional.empty();
    }
    Stream<Class<?>> inherited =
        Stream.concat(
                Stream.of(raw.getGenericInterfaces()),
                Stream.ofNullable(raw.getGenericSuperclass()))
            .flatMap(parent -> configType(parent).stream());
    Stream<Class<?>> named = arguments(type).stream().map(ConfigReader::raw);
    return Stream.concat(inherited, named).filter(Class::isRecord).findFirst();
  }

  private static void refusePlaceholder(Entry key, String kind, List<String> keys) {
    String text = key.text("a setting");
    boolean placeholder = PLACEHOLDER.matcher(text).matches() && !keys.contains(text);
    if (placeholder || keys.isEmpty()) {
      throw key.bad(
          placeholder
              ? Entry.quoted(text) + " is a placeholder"
              : "unknown key " + Entry.quoted(text),
          keys.isEmpty()
              ? "remove it: " + kind + " has no settings"
              : "write a setting of %s (%s), or remove it"
                  .formatted(kind, String.join(", ", keys)));
    }
  }

  private static List<String> keys(Class<?> type) {
    return Stream.of(type.getRecordComponents()).map(ConfigReader::key).toList();
  }

  /** {@code dnsPort} is {@code dns-port}; {@code native_} is {@code native}. */
  private static String key(RecordComponent component) {
    return component
        .getName()
        .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
        .replaceFirst("_$", "")
        .toLowerCase(Locale.ROOT);
  }

  private static Object record(Class<?> type, Entry entry, String what) {
    Fields fields = entry.fields(what, keys(type));
    List<RecordComponent> components = List.of(type.getRecordComponents());
    Object[] values = components.stream().map(each -> component(each, fields, what)).toArray();
    try {
      Constructor<?> constructor =
          type.getDeclaredConstructor(
              components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw failure(entry, e);
    }
  }

  private static Object component(RecordComponent component, Fields fields, String what) {
    Entry written = fields.get(key(component));
    if (written != null && !written.isMissing()) {
      return value(component.getGenericType(), written, component);
    }
    Default fallback = component.getAnnotation(Default.class);
    if (fallback != null) {
      String key = key(component);
      Entry line =
          YamlFile.parse(new TextFile("@Default of " + key, key + ": " + fallback.value()));
      return value(
          component.getGenericType(), line.table(key).firstEntry().getValue().value(), component);
    }
    if (component.getType() == List.class) {
      return List.of();
    } else if (component.getType() == Map.class) {
      return Collections.emptyMap();
    } else if (component.getType() == Optional.class) {
      return Optional.empty();
    }
    throw fields
        .whole()
        .bad(what + " lacks " + Entry.quoted(key(component)), "add it, with a value");
  }

  private static Object value(Type type, Entry entry, RecordComponent of) {
    Class<?> raw = raw(type);
    List<Type> arguments = arguments(type);
    if (raw == Optional.class) {
      return Optional.of(value(arguments.getFirst(), entry, of));
    } else if (raw == List.class) {
      List<Entry> items = entry.isTable() ? List.of(entry) : entry.oneOrMore("a list");
      return items.stream().flatMap(item -> items(arguments.getFirst(), item, of)).toList();
    } else if (raw == Map.class) {
      Map<Object, Object> map = new LinkedHashMap<>();
      for (Entry.Keyed each : entry.table(key(of) + " as \"key: value\"").values()) {
        Object key = value(arguments.getFirst(), each.key(), of);
        if (map.put(key, value(arguments.getLast(), each.value(), of)) != null) {
          throw each.key().bad(key + " is given twice", "remove one of them");
        }
      }
      return Collections.unmodifiableMap(map);
    }
    return single(raw, entry, of);
  }

  /** In a list of numbers with a narrow {@link Range}, an item may be a range, like 10-19. */
  private static Stream<?> items(Type type, Entry item, RecordComponent of) {
    Units.Span allowed = range(of, Integer.MAX_VALUE);
    if (type != Integer.class
        || allowed.max() - allowed.min() > SPAN_MAX
        || !Units.isSpan(item.text("a number"))) {
      return Stream.of(value(type, item, of));
    }
    Units.Span span = Units.counts(item, key(of), allowed.min(), allowed.max());
    return LongStream.rangeClosed(span.min(), span.max()).mapToObj(Math::toIntExact);
  }

  private static Object single(Class<?> type, Entry entry, RecordComponent of) {
    if (type == String.class) {
      return entry.text("a text");
    } else if (type == boolean.class || type == Boolean.class) {
      return entry.yesOrNo();
    } else if (type == int.class || type == Integer.class) {
      return Math.toIntExact(number(entry, of, Integer.MAX_VALUE));
    } else if (type == long.class || type == Long.class) {
      return number(entry, of, Long.MAX_VALUE);
    } else if (type == Duration.class) {
      Units.Span seconds = range(of, Integer.MAX_VALUE);
      return Duration.ofNanos(
          Units.timeNs(entry, seconds.min() * NS_PER_S, seconds.max() * NS_PER_S));
    } else if (type.isEnum()) {
      return constant(type, entry, of);
    }
    return parsed(type, entry, of);
  }

  private static long number(Entry entry, RecordComponent of, long max) {
    Units.Span range = range(of, max);
    return Units.count(entry, key(of), range.min(), range.max());
  }

  private static Units.Span range(RecordComponent of, long max) {
    Range range = of.getAnnotation(Range.class);
    return range == null
        ? new Units.Span(0, max)
        : new Units.Span(range.min(), Math.min(max, range.max()));
  }

  private static Object constant(Class<?> type, Entry entry, RecordComponent of) {
    List<String> words =
        Stream.of(type.getEnumConstants())
            .map(each -> ((Enum<?>) each).name().toLowerCase(Locale.ROOT).replace('_', ' '))
            .toList();
    String word = entry.word(String.join(" or ", words));
    if (!words.contains(word)) {
      throw entry.bad(
          "unknown " + key(of) + " " + Entry.quoted(word),
          Nearest.advice(word, words, "the choices are"));
    }
    return type.getEnumConstants()[words.indexOf(word)];
  }

  private static Object parsed(Class<?> type, Entry entry, RecordComponent of) {
    try {
      Method parse = type.getDeclaredMethod("parse", String.class);
      parse.setAccessible(true);
      return parse.invoke(null, entry.text("one value for " + key(of)));
    } catch (NoSuchMethodException e) {
      if (type.isRecord()) {
        return record(type, entry, "an item of " + Entry.quoted(key(of)));
      }
      throw entry.bad(
          "a setting cannot have the type " + type.getSimpleName(),
          "docs/built-on/switch-apps.md lists the types");
    } catch (ReflectiveOperationException e) {
      throw failure(entry, e);
    }
  }

  private static BadFile failure(Entry entry, ReflectiveOperationException e) {
    return AppErrors.at(entry, "", Objects.requireNonNullElse(e.getCause(), e));
  }

  private static Class<?> raw(Type type) {
    return switch (type) {
      case Class<?> plain -> plain;
      case ParameterizedType generic -> raw(generic.getRawType());
      default -> Object.class;
    };
  }

  private static List<Type> arguments(Type type) {
    return type instanceof ParameterizedType generic
        ? List.of(generic.getActualTypeArguments())
        : List.of();
  }
}
