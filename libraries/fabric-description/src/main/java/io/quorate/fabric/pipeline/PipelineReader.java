package io.quorate.fabric.pipeline;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a table of apps, each by its name. */
final class PipelineReader {

  /**
   * An entry under {@code pipeline}, by its name.
   *
   * <dl>
   *   <dt>{@code kind}
   *   <dd>Which app it is. Default: its name.
   *   <dt>{@code jar}
   *   <dd>The jar or class directory of your own app, relative to the file.
   *   <dt>{@code config}
   *   <dd>The app's settings.
   *   <dt>{@code goto}
   *   <dd>The app, or list of apps, in which packets continue.
   *   <dt>{@code lookup}
   *   <dd>Apps whose tables it runs, and then comes back.
   *   <dt>{@code table}
   *   <dd>Its table, 0 to 253. Default: assigned, and saved beside the file.
   *   <dt>{@code terminates}
   *   <dd>With {@code yes}, packets may end here. Default: {@code yes} only without a {@code goto}.
   * </dl>
   */
  private static final List<String> KEYS =
      List.of("kind", "jar", "table", "terminates", "config", "goto", "lookup");

  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,31}");
  private static final Pattern KIND = Pattern.compile("[A-Za-z][A-Za-z0-9_.$-]{0,199}");

  private PipelineReader() {}

  static List<AppDraft> read(Entry apps) {
    SequencedMap<String, Entry> byFolded = new LinkedHashMap<>();
    List<AppDraft> drafts = new ArrayList<>();
    for (Entry.Keyed each : apps.table("apps, each as \"NAME:\" with its keys below").values()) {
      String name = name(each.key(), each.value());
      Entry earlier = byFolded.putIfAbsent(name.toLowerCase(Locale.ROOT), each.key());
      if (earlier != null) {
        throw each.key()
            .bad(
                "the app on "
                    + each.key().lineOf(earlier)
                    + " is also called "
                    + Entry.quoted(earlier.text("a name")),
                "give this one a name that differs in more than case");
      }
      drafts.add(draft(name, each));
    }
    if (drafts.isEmpty()) {
      throw apps.bad(
          "the pipeline has no apps", "add, for example, \"classifier: {table: 0, goto: L2}\"");
    }
    if (drafts.size() > TableNumbers.LAST + 1) {
      throw apps.bad(
          drafts.size() + " apps", "a switch has " + (TableNumbers.LAST + 1) + " tables for them");
    }
    return drafts;
  }

  private static String name(Entry key, Entry value) {
    String name = key.text("the name of an app").strip();
    if (KEYS.contains(name.toLowerCase(Locale.ROOT)) && !value.isTable()) {
      throw key.bad(
          Entry.quoted(name) + " is a key of an app, but is indented like an app",
          "indent it below the app that it belongs to");
    }
    if (!NAME.matcher(name).matches()) {
      throw key.bad(
          Entry.quoted(name) + " is not a valid app name",
          value.isMissing()
              ? "write # before a title"
              : "begin with a letter, and use at most 32 letters, digits and _ . -");
    }
    return name;
  }

  private static AppDraft draft(String name, Entry.Keyed app) {
    Entry body = app.value().isMissing() ? app.key().emptyTable() : app.value();
    Fields fields = body.fields("app " + Entry.quoted(name), KEYS);
    Entry kind = fields.get("kind");
    if (kind != null && !KIND.matcher(kind.text("a kind of app").strip()).matches()) {
      throw kind.bad(
          Entry.quoted(kind.text("a kind")) + " is not a kind of app", "write one like L2");
    }
    Entry table = fields.get("table");
    List<AppDraft.Edge> gotos = edges(fields, "goto");
    Entry terminates = fields.get("terminates");
    return new AppDraft(
        name,
        app.key(),
        kind == null ? app.key() : kind,
        jar(fields.get("jar")),
        table == null ? null : TableNumbers.read(table),
        table == null ? app.key() : table,
        terminates == null ? gotos.isEmpty() : terminates.yesOrNo(),
        gotos,
        edges(fields, "lookup"),
        settings(app.key(), fields));
  }

  /** A relative path starts at the directory of the file that names it. */
  private static @Nullable Path jar(@Nullable Entry jar) {
    if (jar == null) {
      return null;
    }
    String text = jar.text("the path of a jar").strip();
    try {
      return (text.startsWith("~/")
              ? Path.of(System.getProperty("user.home"), text.substring(1))
              : Path.of(jar.file()).resolveSibling(text))
          .toAbsolutePath();
    } catch (InvalidPathException e) {
      throw jar.bad(Entry.quoted(text) + " is not a path", "write one like apps/my-app.jar");
    }
  }

  private static List<AppDraft.Edge> edges(Fields fields, String key) {
    Entry value = fields.get(key);
    List<AppDraft.Edge> edges = new ArrayList<>();
    SequencedSet<String> names = new LinkedHashSet<>();
    if (value == null || value.isMissing()) {
      return edges;
    }
    for (Entry each : value.oneOrMore("the names of apps, like [L2, L3]")) {
      String to = each.text("the name of an app").strip();
      if (to.matches(".*[,\\s].*")) {
        throw each.bad(Entry.quoted(to) + " is read as one name", "write several apps as [L2, L3]");
      }
      if (!names.add(to)) {
        throw each.bad(Entry.quoted(to) + " is listed twice", "remove one of them");
      }
      edges.add(new AppDraft.Edge(to, each));
    }
    return edges;
  }

  private static Entry settings(Entry app, Fields fields) {
    Entry settings = fields.get("config");
    if (settings == null || settings.isMissing()) {
      return (settings == null ? app : settings).emptyTable();
    }
    for (Entry.Keyed each : settings.table("settings as \"key: value\"").values()) {
      String key = each.key().text("a setting");
      if (key.equalsIgnoreCase("goto") || key.equalsIgnoreCase("lookup")) {
        throw each.key()
            .bad(
                Entry.quoted(key) + " is a key of the app, but is inside its config",
                "indent it like \"config\"");
      }
    }
    // What cannot be written back would be lost in a run's directory.
    var _ = settings.yaml(App.SETTINGS_CHARS_MAX);
    return settings;
  }
}
