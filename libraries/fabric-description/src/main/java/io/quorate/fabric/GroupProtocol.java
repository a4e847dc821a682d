package io.quorate.fabric;

import static java.util.stream.Collectors.joining;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The protocol that the members of a group run.
 *
 * @param source null for Paxos
 * @param settings what a user's protocol reads by name
 */
public record GroupProtocol(@Nullable ProtocolSource source, SortedMap<String, String> settings) {

  /** Paxos, whose settings are the group's. */
  public static final GroupProtocol PAXOS = new GroupProtocol(null, new TreeMap<>());

  public GroupProtocol {
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }

  static GroupProtocol read(Fields group) {
    SortedMap<String, String> settings = new TreeMap<>();
    Entry table = group.get("settings");
    if (table != null) {
      table
          .table("settings, like {q2: 2}")
          .forEach((name, each) -> settings.put(name, each.value().text("a single value")));
    }
    Entry named = group.get("protocol");
    if (named == null || named.word("paxos, or PATH:CLASS").equals("paxos")) {
      return new GroupProtocol(null, settings);
    }
    boolean wasPassed = named.text("").equals(ProtocolSource.OF_A_PROGRAM.text());
    return new GroupProtocol(
        wasPassed ? ProtocolSource.OF_A_PROGRAM : UserClass.read(named), settings);
  }

  /** The settings as a fabric file has them. */
  String settingsYaml() {
    return settings.entrySet().stream()
        .map(each -> Entry.yamlText(each.getKey()) + ": " + Entry.yamlText(each.getValue()))
        .collect(joining(", ", "{", "}"));
  }
}
