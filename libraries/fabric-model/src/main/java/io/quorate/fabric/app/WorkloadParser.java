package io.quorate.fabric.app;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the text form of a {@link Workload}. */
final class WorkloadParser {

  private static final String EXAMPLE =
      "write something like kv:clients=2,keys=5,reads=50, memcached, memcached-retry, dns or redis";
  private static final Pattern COUNT = Pattern.compile("\\d{1,18}");
  private static final long KEYS_OF_A_RATE = 1_000;

  private WorkloadParser() {}

  static Workload parse(String text) {
    WorkloadText written = WorkloadText.of(text);
    String kind = written.kind();
    Protocol protocol =
        Protocol.named(kind)
            .orElseThrow(() -> bad(text, "unknown kind \"" + kind + "\"", adviceOn(kind)));
    Map<String, Long> settings = Workload.DEFAULT.settings();
    settings.put("rate", 0L);
    Set<String> given = new LinkedHashSet<>();
    for (String part : written.settings()) {
      int equals = part.indexOf('=');
      if (equals < 0) {
        throw bad(text, "\"" + part + "\" is not of the form setting=value", EXAMPLE);
      }
      String name = WorkloadText.nameOf(part);
      if (!settings.containsKey(name)) {
        throw bad(
            text,
            "unknown setting \"" + name + "\"",
            Nearest.advice(name, settings.keySet(), "settings"));
      }
      if (!given.add(name)) {
        throw bad(text, "setting " + name + " is given twice", "remove one of them");
      }
      settings.put(name, value(text, name, part.substring(equals + 1).strip()));
    }
    complete(text, settings, given);
    try {
      return Workload.of(protocol, settings, null);
    } catch (IllegalArgumentException e) {
      throw bad(
          text, String.valueOf(e.getMessage()), "docs/files/workload.md explains the settings");
    }
  }

  /** Sets the defaults that depend on other settings. */
  private static void complete(String text, Map<String, Long> settings, Set<String> given) {
    boolean hasRate = given.contains("rate");
    if (hasRate && given.contains("think")) {
      throw bad(text, "clients with a rate do not pause", "leave out rate or think");
    }
    // Thousands of processes need longer pauses between retries, and more keys to be checked.
    long timeoutMaxNs = (hasRate ? 64 : 8) * settings.getOrDefault("timeout", 0L);
    Map<String, Long> defaults = new LinkedHashMap<>();
    defaults.put("timeout-max", Math.min(Workload.TIME_NS_MAX, timeoutMaxNs));
    if (hasRate) {
      defaults.put("clients", (long) Workload.POOL_MAX);
      defaults.put("keys", KEYS_OF_A_RATE);
    } else {
      settings.remove("rate");
    }
    defaults.keySet().removeAll(given);
    settings.putAll(defaults);
  }

  private static String adviceOn(String kind) {
    return Nearest.of(kind, Stream.of(Protocol.values()).map(Protocol::text).toList())
        .map(near -> "did you mean \"" + near + "\"?")
        .orElse(EXAMPLE);
  }

  private static BadFile bad(String text, String what, String mend) {
    return BadFile.whole("workload \"" + text + "\"", what, mend);
  }

  static boolean isTime(String setting) {
    return setting.equals("think") || setting.startsWith("timeout");
  }

  private static long value(String text, String setting, String value) {
    Units.Complaint complaint = (what, fix) -> bad(text, "setting " + setting + ": " + what, fix);
    if (isTime(setting)) {
      return Units.timeNs(complaint, value, 0, Workload.TIME_NS_MAX);
    }
    if (setting.equals("bytes") && !COUNT.matcher(value).matches()) {
      return Units.bytes(complaint, value, 0, Protocol.REDIS.valueBytesMax());
    }
    String number = setting.equals("reads") ? value.replaceFirst(" ?%$", "") : value;
    if (!COUNT.matcher(number).matches()) {
      throw bad(
          text, "setting " + setting + " cannot be \"" + value + "\"", "write a whole number");
    }
    return Long.parseLong(number);
  }
}
