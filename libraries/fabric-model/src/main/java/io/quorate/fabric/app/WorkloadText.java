package io.quorate.fabric.app;

import java.util.List;
import java.util.stream.Stream;

/**
 * A workload as it was written. Unlike a {@link Workload}, it knows which settings were left out.
 * Nothing is checked before {@link Workload#parse}.
 *
 * @param kind the word before the colon
 * @param settings each like {@code clients=2}
 */
public record WorkloadText(String kind, List<String> settings) {

  public WorkloadText {
    settings = List.copyOf(settings);
  }

  public static WorkloadText of(String text) {
    String[] parts = text.split(":", 2);
    return new WorkloadText(
        parts[0], parts.length < 2 ? List.of() : List.of(parts[1].split(",", -1)));
  }

  /** The names of all settings that a workload can have. */
  public static List<String> names() {
    return Stream.concat(Workload.DEFAULT.settings().keySet().stream(), Stream.of("rate")).toList();
  }

  public boolean has(String name) {
    return settings.stream().anyMatch(each -> nameOf(each).equals(name));
  }

  /** A copy in which the setting has this value. */
  public WorkloadText with(String name, String value) {
    return with(new WorkloadText(kind, List.of(name + "=" + value)));
  }

  /** A copy with the other's kind, and with its settings in place of those of the same name. */
  public WorkloadText with(WorkloadText other) {
    Stream<String> kept = settings.stream().filter(each -> !other.has(nameOf(each)));
    return new WorkloadText(other.kind, Stream.concat(kept, other.settings.stream()).toList());
  }

  public WorkloadText without(String name) {
    return new WorkloadText(
        kind, settings.stream().filter(each -> !nameOf(each).equals(name)).toList());
  }

  static String nameOf(String setting) {
    return setting.split("=", 2)[0].strip();
  }

  @Override
  public String toString() {
    return settings.isEmpty() ? kind : kind + ":" + String.join(",", settings);
  }
}
