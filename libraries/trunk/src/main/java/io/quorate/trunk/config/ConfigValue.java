package io.quorate.trunk.config;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.base.text.Printable;
import io.quorate.base.unit.SizeUnits;
import io.quorate.base.unit.TimeUnits;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A value in a YAML file, with its position. Every method throws a {@link ConfigException} that
 * names the line if the value is not what the caller expects.
 */
public final class ConfigValue {

  private static final char UNDECODABLE = '\ufffd';
  private static final String NOT_UNICODE = "the value is not valid UTF-8; save the file as UTF-8";

  /** A home directory or a variable, which only a shell would expand. */
  private static final Pattern SHELL_SYNTAX = Pattern.compile("^(~|\\$\\w|%\\w+%)|\\$\\{");

  private static final Pattern WHOLE_NUMBER =
      Pattern.compile("[-+]?(\\d{1,18}|[1-9]\\d{0,2}([,_'\u2019\\h])\\d{3}(\\2\\d{3}){0,4})");

  private final Entry entry;

  private ConfigValue(Entry entry) {
    this.entry = entry;
  }

  /** Reads a file of at most 1 MiB, in UTF-8, UTF-16 or UTF-32. */
  public static ConfigValue read(Path file) {
    return new ConfigValue(translated(() -> YamlFile.parseConfiguration(TextFile.readAny(file))));
  }

  /** Parses text as if it were the content of the named file. */
  public static ConfigValue parse(String name, String text) {
    return new ConfigValue(translated(() -> YamlFile.parseConfiguration(new TextFile(name, text))));
  }

  /** Checks that this mapping has no other keys, and returns it. */
  public ConfigValue allowKeys(Collection<String> keys) {
    for (Map.Entry<String, Entry.Keyed> each : table().entrySet()) {
      String key = each.getKey();
      if (!keys.contains(key)) {
        String advice = Nearest.advice(key, keys, "the keys here are");
        throw new ConfigValue(each.getValue().key())
            .error("unknown key " + Printable.quoted(key) + "; " + advice);
      }
    }
    return this;
  }

  /** The value of a key that this mapping must have. */
  public ConfigValue get(String key) {
    return find(key).orElseThrow(() -> error("the key " + Printable.quoted(key) + " is missing"));
  }

  /** The value of a key that this mapping may have. */
  public Optional<ConfigValue> find(String key) {
    return Optional.ofNullable(map().get(key));
  }

  /** The entries of this mapping, in the file's order. */
  public Map<String, ConfigValue> map() {
    Map<String, ConfigValue> values = new LinkedHashMap<>();
    table().forEach((key, keyed) -> values.put(key, new ConfigValue(keyed.value())));
    return values;
  }

  /** The items of this list. One item needs no brackets. */
  public List<ConfigValue> list() {
    if (!entry.isMissing() && (entry.isText() || entry.isTable())) {
      return List.of(this);
    }
    return entry.isMissing()
        ? List.of()
        : translated(() -> entry.list("a list")).stream().map(ConfigValue::new).toList();
  }

  /** Whether nothing follows the key, or only empty quotes. */
  public boolean isEmpty() {
    return entry.isMissing();
  }

  /** Text that is not empty, and is valid in the file's encoding. */
  public String text() {
    String text = textAsRead();
    if (text.indexOf(UNDECODABLE) >= 0) {
      throw error(NOT_UNICODE);
    }
    return text;
  }

  private String textAsRead() {
    return translated(() -> entry.text("a single value"));
  }

  /** Yes, true or on; no, false or off; in upper or lower case. */
  public boolean bool() {
    return translated(entry::yesOrNo);
  }

  /** A whole number from {@code min} to {@code max}, such as {@code 100000} or {@code 100,000}. */
  public int integer(int min, int max) {
    if (WHOLE_NUMBER.matcher(text()).matches()) {
      long value = Long.parseLong(text().replaceAll("[^-\\d]", ""));
      if (value >= min && value <= max) {
        return (int) value;
      }
    }
    throw expected("a whole number from " + min + " to " + max);
  }

  /** A size such as {@code 512}, {@code 64KiB} or {@code 1.5 MB}, rounded down to whole bytes. */
  public long bytes(long min, long max) {
    long value = check(() -> SizeUnits.bytes(text()));
    if (value < min || value > max) {
      throw expected("a size from " + SizeUnits.format(min) + " to " + SizeUnits.format(max));
    }
    return value;
  }

  /** A time such as {@code 500ms}, {@code 5 seconds} or {@code 1h30m}. {@code M} means minutes. */
  public Duration duration() {
    return check(() -> Duration.ofNanos(TimeUnits.ns(text().replace('M', 'm'))));
  }

  /** A {@code host:port}, or a URL that does not ask for TLS. */
  public Address address() {
    return address(false);
  }

  /** A {@code host:port} or a {@linkplain Address#parseUrl URL}. */
  public Address address(boolean hasTls) {
    return check(() -> Address.parseUrl(text(), hasTls));
  }

  /**
   * A path; a relative one starts at the file's directory. One that was probably meant otherwise,
   * such as {@code ~/data}, is refused unless it exists as written.
   */
  public Path path() {
    String text = textAsRead();
    if (text.indexOf(UNDECODABLE) >= 0 && !exists(text)) {
      throw error(NOT_UNICODE);
    }
    if (SHELL_SYNTAX.matcher(text).find() && !exists(text)) {
      throw error(
          "\"~\" and variables are not expanded in "
              + Printable.quoted(text)
              + "; write the full path");
    }
    return check(() -> resolve(text));
  }

  private Path resolve(String path) {
    return Path.of(entry.file()).resolveSibling(path);
  }

  private boolean exists(String path) {
    try {
      return Files.exists(resolve(path));
    } catch (InvalidPathException _) {
      return false;
    }
  }

  /** An exception that reports a problem at this value's position. */
  public ConfigException error(String problem) {
    return new ConfigException(position() + ": " + problem);
  }

  /** Where this value is, as {@code file:line:column}. */
  public String position() {
    return entry.file() + ":" + entry.line() + ":" + entry.column();
  }

  /** Runs a conversion, and reports its IllegalArgumentException at this value's position. */
  public <T> T check(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (IllegalArgumentException e) {
      throw error(String.valueOf(e.getMessage()));
    }
  }

  private Map<String, Entry.Keyed> table() {
    return entry.isMissing() ? Map.of() : translated(() -> entry.table("\"key: value\" entries"));
  }

  private ConfigException expected(String wanted) {
    return error("expected " + wanted + ", but found " + Printable.quoted(text()));
  }

  private static <T> T translated(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (BadFile e) {
      throw new ConfigException(e.getMessage());
    }
  }
}
