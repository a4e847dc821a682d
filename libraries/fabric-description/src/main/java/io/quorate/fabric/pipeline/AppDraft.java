package io.quorate.fabric.pipeline;

import io.quorate.base.file.Entry;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An app as it was written: its table may be left open, and its edges have their positions in the
 * file.
 *
 * @param where its name
 * @param kind where its kind is written, or else its name
 * @param table null if it was left out
 * @param tableAt where the table is written, or else the name
 */
record AppDraft(
    String name,
    Entry where,
    Entry kind,
    @Nullable Path jar,
    @Nullable Integer table,
    Entry tableAt,
    boolean terminates,
    List<Edge> gotos,
    List<Edge> lookups,
    Entry settings) {

  /** A goto or lookup, and where it is written. */
  record Edge(String to, Entry where) {}

  App numbered(int number) {
    return new App(
        name,
        kind.text("a kind of app").strip(),
        jar,
        number,
        terminates,
        names(gotos),
        names(lookups),
        settings,
        kind);
  }

  private static List<String> names(List<Edge> edges) {
    return edges.stream().map(Edge::to).toList();
  }
}
