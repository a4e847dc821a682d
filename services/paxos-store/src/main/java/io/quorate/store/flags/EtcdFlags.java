package io.quorate.store.flags;

import static java.util.stream.Collectors.joining;

import io.quorate.store.flags.KnownFlags.Kind;
import io.quorate.trunk.config.ConfigValue;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects etcd's flags from a command line, the variables {@code ETCD_*} and etcd's own file. Not
 * thread-safe. A mistake is an IllegalArgumentException, or in a file a {@code ConfigException}.
 */
public final class EtcdFlags {

  /** Go's programs take one dash as well as two. */
  private static final Pattern WORD = Pattern.compile("(?s)--?([a-z][a-z0-9-]*)(?:=(.*))?");

  static final String VARIABLE = "ETCD_";

  private static final String FILE_VARIABLE = VARIABLE + "CONFIG_FILE";

  private final Map<String, Flag> flags = new LinkedHashMap<>();
  private final List<String> unknown = new ArrayList<>();

  /** Takes etcd's flags from a command line, and returns the other words. */
  public List<String> take(List<String> words) {
    List<String> others = new ArrayList<>();
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      Matcher parts = WORD.matcher(word);
      if (!parts.matches() || !isKnown(parts.group(1))) {
        others.add(word);
        continue;
      }
      String name = parts.group(1);
      String value = parts.group(2);
      if (value == null && KnownFlags.isSwitch(plain(name))) {
        value = "true";
      } else if (value == null && !rest.hasNext()) {
        throw new IllegalArgumentException(word + " needs a value");
      }
      // As in etcd, the last one counts.
      flags.put(plain(name), new Flag("--" + name, value == null ? rest.next() : value));
    }
    return others;
  }

  /** Adds the variables that are not empty. As in etcd, a file replaces them and all flags. */
  public void addVariables(Map<String, String> environment) {
    String path = environment.getOrDefault(FILE_VARIABLE, "");
    Optional<Flag> file =
        find("config-file")
            .or(() -> Optional.of(new Flag(FILE_VARIABLE, path)).filter(_ -> !path.isEmpty()));
    new TreeMap<>(environment)
        .forEach((variable, value) -> {
          if (!variable.startsWith(VARIABLE) || value.isEmpty()) {
            return;
          }
          if (file.isEmpty()) {
            String name = variable.substring(VARIABLE.length()).replace('_', '-');
            add(name.toLowerCase(Locale.ROOT), variable, value);
          } else if (!variable.equals(file.get().origin())) {
            unknown.add(variable);
          }
        });
    file.ifPresent(this::replaceBy);
  }

  private void replaceBy(Flag file) {
    flags.remove("config-file");
    flags.values().forEach(replaced -> unknown.add(replaced.origin()));
    flags.clear();
    flags.put("config-file", file);
    addAll("", ConfigValue.read(file.path()));
  }

  private void addAll(String prefix, ConfigValue mapping) {
    mapping
        .map()
        .forEach((key, value) -> {
          // Go matches keys whatever their case.
          switch (key.toLowerCase(Locale.ROOT)) {
            case "client-transport-security" -> addAll("", value);
            case "peer-transport-security" -> addAll("peer-", value);
            default -> add(prefix + key, value);
          }
        });
  }

  private void add(String key, ConfigValue value) {
    // In the file, these two have lost a part of the flag's name.
    String name =
        key.toLowerCase(Locale.ROOT)
            .replaceFirst(
                "^(peer-)?allowed-",
                key.startsWith("peer-") ? "peer-cert-allowed-" : "client-cert-allowed-");
    String origin = value.position() + ": " + key;
    if (!isKnown(name)) {
      unknown.add(origin);
      return;
    }
    String text =
        value.isEmpty() ? "" : value.list().stream().map(ConfigValue::text).collect(joining(","));
    String asFlag = FileValues.asFlag(plain(name), text);
    if (!asFlag.isEmpty()) {
      add(name, origin, asFlag);
    }
  }

  /**
   * Adds a value that must not have been given in another way.
   *
   * @param origin names it in messages
   */
  public void add(String name, String origin, String value) {
    if (!isKnown(name)) {
      unknown.add(origin);
      return;
    }
    Flag other = flags.put(plain(name), new Flag(origin, value));
    if (other != null && !other.text().isEmpty()) {
      throw other.error(origin + " is set too; give only one of them");
    }
  }

  private static boolean isKnown(String name) {
    return KnownFlags.kind(plain(name)).isPresent();
  }

  private static String plain(String name) {
    return name.startsWith(KnownFlags.EXPERIMENTAL)
        ? name.substring(KnownFlags.EXPERIMENTAL.length())
        : name;
  }

  /** An empty value stands for the default. */
  Optional<Flag> find(String name) {
    assert isKnown(name) : name;
    return Optional.ofNullable(flags.get(name)).filter(flag -> !flag.text().isEmpty());
  }

  Flag get(String name, String otherwise) {
    return find(name).orElse(new Flag("--" + name, otherwise));
  }

  /** How the first flag was given that describes the member, its data or its security. */
  public Optional<String> describingMember() {
    return firstOfMember().map(Flag::origin);
  }

  Optional<Flag> firstOfMember() {
    return names(Kind.MEMBER).stream().flatMap(name -> find(name).stream()).findFirst();
  }

  Flag name() {
    return get("name", "default");
  }

  Flag dataDirectory() {
    return get("data-dir", name().text() + ".etcd");
  }

  /** Throws if a flag asks for something that the store lacks. */
  void requireSupported() {
    for (String name : names(Kind.LACKING)) {
      String only = KnownFlags.onlyValue(name);
      Flag flag = get(name, only);
      if (!only.equals(KnownFlags.isSwitch(name) ? Boolean.toString(flag.bool()) : flag.text())) {
        throw flag.error(
            "the store does not support this; "
                + (only.isEmpty() ? "leave it out" : "leave it out, or set it to " + only));
      }
    }
  }

  /** How the flags were given that have no effect. */
  List<String> ignored() {
    List<String> origins = new ArrayList<>();
    names(Kind.IGNORED).forEach(name -> find(name).map(Flag::origin).ifPresent(origins::add));
    origins.addAll(unknown);
    return origins;
  }

  private List<String> names(Kind kind) {
    return flags.keySet().stream()
        .filter(name -> KnownFlags.kind(name).orElseThrow() == kind)
        .toList();
  }
}
