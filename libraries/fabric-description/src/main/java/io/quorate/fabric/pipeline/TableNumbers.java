package io.quorate.fabric.pipeline;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Units;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * Assigns the missing table numbers, in topological order and with gaps. An app keeps its earlier
 * number as long as the graph allows it, so a new one moves no other.
 */
final class TableNumbers {

  /** Open vSwitch keeps table 254 to itself, and 255 stands for any. */
  static final int LAST = 253;

  private static final int GAP = 10;

  /** Stands for no bound; further above {@link #LAST} than there can be apps. */
  private static final int OPEN = 2 * LAST + 2;

  private final AppGraph graph;
  private final SequencedMap<String, Integer> kept;
  private final SequencedMap<String, Integer> tables = new LinkedHashMap<>();

  private TableNumbers(AppGraph graph, SequencedMap<String, Integer> kept) {
    this.graph = graph;
    this.kept = kept;
  }

  /**
   * The table of each app.
   *
   * @param kept numbers assigned earlier, also to apps that were removed since
   * @throws BadFile if two apps have one table, none has table 0, or there is no room
   */
  static SequencedMap<String, Integer> of(
      List<AppDraft> drafts, AppGraph graph, SequencedMap<String, Integer> kept) {
    TableNumbers numbers = new TableNumbers(graph, new LinkedHashMap<>(kept));
    drafts.forEach(numbers::takeWritten);
    numbers.takeRoot();
    numbers.kept.values().removeAll(numbers.tables.values());
    for (String each : graph.inOrder()) {
      if (!numbers.tables.containsKey(each)) {
        Integer table = numbers.tableFor(each);
        numbers.kept.remove(each);
        numbers.kept.values().remove(table);
        numbers.tables.put(each, table);
      }
    }
    graph.check(numbers.tables);
    return numbers.tables;
  }

  static int read(Entry entry) {
    String text = entry.text("the number of a table");
    if (!text.strip().matches("\\+?\\d[\\d.,]*")) {
      throw entry.bad(Entry.quoted(text) + " is not a table number", "write one from 0 to " + LAST);
    }
    return (int) Units.count(entry, "tables", 0, LAST);
  }

  private void takeWritten(AppDraft draft) {
    Integer table = draft.table();
    if (table == null) {
      return;
    }
    for (String other : tables.sequencedKeySet()) {
      if (table.equals(tables.get(other))) {
        String place = draft.tableAt().lineOf(graph.app(other).tableAt());
        throw table == 0
            ? draft
                .tableAt()
                .bad(
                    "a second root: %s has table 0, where all packets begin, and so does %s on %s"
                        .formatted(Entry.quoted(draft.name()), Entry.quoted(other), place),
                    "give one of them a higher table, and add a goto to it")
            : draft
                .tableAt()
                .bad(
                    "table "
                        + table
                        + " already belongs to "
                        + Entry.quoted(other)
                        + " on "
                        + place,
                    "give each app its own table");
      }
    }
    tables.put(draft.name(), table);
  }

  private void takeRoot() {
    if (tables.containsValue(0)) {
      return;
    }
    AppDraft root = graph.app(graph.root());
    if (root.table() != null) {
      throw root.tableAt()
          .bad(
              "no app has table 0, where all packets begin",
              "give it to one, such as " + Entry.quoted(root.name()));
    }
    tables.put(root.name(), 0);
    kept.remove(root.name());
  }

  private int tableFor(String app) {
    int above = 0;
    for (String each : graph.below(app)) {
      above = Math.max(above, tables.getOrDefault(each, 0));
    }
    int last = last(app, LAST);
    Integer earlier = kept.get(app);
    if (earlier != null && earlier > above && earlier <= last) {
      return earlier;
    }
    kept.remove(app);
    int lastBelowKept = last(app, above);
    OptionalInt table = free(above, lastBelowKept, wanted(above, lastBelowKept), kept);
    if (table.isEmpty()) {
      table = free(above, last, above + 1, kept);
    }
    if (table.isEmpty()) {
      table = free(above, last, above + 1, new LinkedHashMap<>());
    }
    if (table.isEmpty()) {
      throw graph
          .app(app)
          .where()
          .bad(
              "no table is free for %s after table %s".formatted(Entry.quoted(app), above),
              "write \"table:\" for the apps around it, leaving a larger gap");
    }
    return table.getAsInt();
  }

  /**
   * The highest table that an app can have: below those of the apps behind it, with room for all
   * that are still to get one; above {@link #LAST} by as much as there is room, if none behind it
   * has a table.
   *
   * @param keptFrom only kept numbers above this one count
   */
  private int last(String app, int keptFrom) {
    SequencedMap<String, Integer> last = new LinkedHashMap<>();
    for (String each : graph.inOrder().reversed()) {
      int own = OPEN;
      for (String behind : graph.above(each)) {
        Integer table = tables.get(behind);
        int earlier = kept.getOrDefault(behind, 0);
        int bound = last.getOrDefault(behind, OPEN);
        if (table != null) {
          bound = table;
        } else if (earlier > keptFrom) {
          bound = Math.min(bound, earlier);
        }
        own = Math.min(own, bound - 1);
      }
      last.put(each, own);
      if (each.equals(app)) {
        break;
      }
    }
    return last.getOrDefault(app, OPEN);
  }

  /** The middle of the free range, or a number after all others if there is no upper bound. */
  private int wanted(int above, int last) {
    if (last <= LAST) {
      return (above + last + 1) / 2;
    }
    int highest = above;
    for (SequencedMap<String, Integer> taken : List.of(tables, kept)) {
      for (int each : taken.values()) {
        highest = Math.max(highest, each);
      }
    }
    int gap = Math.clamp(LAST / graph.inOrder().size(), 1, GAP);
    return (highest / gap + 1) * gap;
  }

  /** The free table nearest to the wanted one. */
  private OptionalInt free(int above, int last, int wanted, SequencedMap<String, Integer> taken) {
    int end = last <= LAST ? last : LAST - (OPEN - last);
    return IntStream.rangeClosed(above + 1, end)
        .filter(each -> !tables.containsValue(each) && !taken.containsValue(each))
        .boxed()
        .min(Comparator.comparingInt(each -> Math.abs(each - wanted)))
        .stream()
        .mapToInt(Integer::intValue)
        .findFirst();
  }
}
