package io.quorate.fabric.pipeline;

import io.quorate.base.file.Entry;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One app of a pipeline, which has one table for itself. Equality ignores the position in the file.
 *
 * @param name chosen by the user; gotos and lookups refer to it
 * @param kind which app it is, as written; by default the name
 * @param jar absolute path of the jar or class directory with its code; null if none is named
 * @param table 0 to {@link TableNumbers#LAST}
 * @param terminates whether packets may end here by design
 * @param gotos the apps to which packets go on, all with higher tables
 * @param lookups the apps in whose tables it looks something up and comes back, all with lower ones
 * @param settings the mapping under {@code config}; empty if there is none
 * @param place where its kind is written, for error messages
 */
public record App(
    String name,
    String kind,
    @Nullable Path jar,
    int table,
    boolean terminates,
    List<String> gotos,
    List<String> lookups,
    Entry settings,
    Entry place) {

  /** Longest {@code config}, written on one line. */
  static final int SETTINGS_CHARS_MAX = 65_536;

  public App {
    gotos = List.copyOf(gotos);
    lookups = List.copyOf(lookups);
  }

  /** True for its name, and for its kind in any case. */
  public boolean isCalled(String nameOrKind) {
    return name.equals(nameOrKind) || kind.equalsIgnoreCase(nameOrKind);
  }

  public App withLookups(List<String> changed) {
    return new App(name, kind, jar, table, terminates, gotos, changed, settings, place);
  }

  /** The app as one line of YAML, with all defaults written out. */
  public String yaml() {
    return "%s: {kind: \"%s\", %stable: %s, terminates: %s, config: %s, goto: %s, lookup: %s}"
        .formatted(
            name,
            kind,
            jar == null ? "" : "jar: " + Entry.yamlText(jar.toString()) + ", ",
            table,
            terminates ? "yes" : "no",
            settings.yaml(SETTINGS_CHARS_MAX),
            gotos,
            lookups);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof App app && yaml().equals(app.yaml());
  }

  @Override
  public int hashCode() {
    return yaml().hashCode();
  }
}
