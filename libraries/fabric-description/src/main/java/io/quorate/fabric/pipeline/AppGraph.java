package io.quorate.fabric.pipeline;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The gotos and lookups between apps, checked before any table has a number: every named app
 * exists, there is no cycle, and no app is a dead end.
 */
final class AppGraph {

  /** An edge that requires one app to have a lower table than another. */
  private record Step(String lower, String higher, AppDraft.Edge edge, boolean isLookup) {}

  private final SequencedMap<String, AppDraft> apps = new LinkedHashMap<>();
  private final List<Step> steps = new ArrayList<>();
  private final SequencedMap<String, List<String>> below = new LinkedHashMap<>();
  private final SequencedMap<String, List<String>> above = new LinkedHashMap<>();
  private final List<String> inOrder;

  /**
   * Checks the graph.
   *
   * @throws BadFile with the line of the edge that is wrong
   */
  AppGraph(List<AppDraft> drafts) {
    drafts.forEach(each -> apps.put(each.name(), each));
    for (AppDraft each : drafts) {
      for (AppDraft.Edge edge : each.gotos()) {
        requireTarget(each, edge);
        steps.add(new Step(each.name(), edge.to(), edge, false));
      }
      for (AppDraft.Edge edge : each.lookups()) {
        requireTarget(each, edge);
        steps.add(new Step(edge.to(), each.name(), edge, true));
      }
    }
    for (Step each : steps) {
      below.computeIfAbsent(each.higher(), _ -> new ArrayList<>()).add(each.lower());
      above.computeIfAbsent(each.lower(), _ -> new ArrayList<>()).add(each.higher());
    }
    inOrder(step -> !step.isLookup());
    this.inOrder = inOrder(step -> true);
    for (AppDraft each : drafts) {
      if (!each.terminates() && each.gotos().isEmpty()) {
        throw each.where()
            .bad(
                Entry.quoted(each.name()) + " is a dead end: it neither terminates nor has a goto",
                "add one, like \"goto: L2\", or write \"terminates: yes\"");
      }
    }
  }

  private void requireTarget(AppDraft from, AppDraft.Edge edge) {
    if (!apps.containsKey(edge.to())) {
      throw unknown(from, edge);
    }
    if (edge.to().equals(from.name())) {
      throw edge.where()
          .bad(
              Entry.quoted(from.name()) + " leads to itself, which is a cycle", "remove that edge");
    }
  }

  private BadFile unknown(AppDraft from, AppDraft.Edge edge) {
    return apps.values().stream()
        .filter(each -> edge.to().equals(String.valueOf(each.table())))
        .findFirst()
        .map(each ->
            edge.where()
                .bad(
                    Entry.quoted(edge.to()) + " is a table number, but an edge must name an app",
                    "write " + each.name()))
        .orElseGet(() ->
            edge.where()
                .bad(
                    "%s leads to %s, but no app has that name"
                        .formatted(Entry.quoted(from.name()), Entry.quoted(edge.to())),
                    Nearest.advice(edge.to(), apps.sequencedKeySet(), "the apps are")));
  }

  /** A topological order; ties keep the order of the file. */
  private List<String> inOrder(Predicate<Step> counts) {
    List<Step> counted = steps.stream().filter(counts).toList();
    SequencedMap<String, Integer> stepsInto = new LinkedHashMap<>();
    SequencedMap<String, List<String>> behind = new LinkedHashMap<>();
    apps.sequencedKeySet().forEach(each -> stepsInto.put(each, 0));
    for (Step each : counted) {
      stepsInto.merge(each.higher(), 1, Integer::sum);
      behind.computeIfAbsent(each.lower(), _ -> new ArrayList<>()).add(each.higher());
    }
    List<String> order = new ArrayList<>();
    while (!stepsInto.isEmpty()) {
      String next =
          stepsInto.sequencedEntrySet().stream()
              .filter(each -> each.getValue() == 0)
              .map(Map.Entry::getKey)
              .findFirst()
              .orElse(null);
      if (next == null) {
        throw circle(counted.stream().filter(step -> stepsInto.containsKey(step.lower())).toList());
      }
      stepsInto.remove(next);
      behind.getOrDefault(next, List.of()).forEach(each -> stepsInto.merge(each, -1, Integer::sum));
      order.add(next);
    }
    return order;
  }

  /**
   * @param steps of apps that each have another one before them
   */
  private BadFile circle(List<Step> steps) {
    List<Step> back = new ArrayList<>();
    String at = steps.getFirst().lower();
    while (true) {
      String here = at;
      for (int i = 0; i < back.size(); i++) {
        if (back.get(i).higher().equals(here)) {
          return complaint(back.subList(i, back.size()).reversed());
        }
      }
      Step into =
          steps.stream().filter(step -> step.higher().equals(here)).findFirst().orElseThrow();
      back.add(into);
      at = into.lower();
    }
  }

  /**
   * @param circle each step begins where the one before it ends, and the first where the last ends
   */
  private BadFile complaint(List<Step> circle) {
    int wrong = 0;
    for (int i = 1; i < circle.size(); i++) {
      if (isWorse(circle.get(i), circle.get(wrong))) {
        wrong = i;
      }
    }
    List<Step> before = new ArrayList<>(circle.subList(wrong + 1, circle.size()));
    before.addAll(circle.subList(0, wrong));
    Step closing = circle.get(wrong);
    String chain =
        closing.higher()
            + before.stream().map(each -> " → " + each.higher()).collect(Collectors.joining());
    if (closing.isLookup()) {
      return closing
          .edge()
          .where()
          .bad(
              "%s looks up in %s, which comes after it: %s"
                  .formatted(Entry.quoted(closing.higher()), Entry.quoted(closing.lower()), chain),
              "look up only in lower tables, or write it under \"goto\"");
    }
    return closing
        .edge()
        .where()
        .bad(
            "%s goes back to %s, which is a cycle: %s → %s"
                .formatted(
                    Entry.quoted(closing.lower()),
                    Entry.quoted(closing.higher()),
                    chain,
                    closing.higher()),
            "remove one of these gotos");
  }

  /** The error for a cycle names a lookup, or else the goto that leads furthest back. */
  private boolean isWorse(Step step, Step than) {
    if (step.isLookup() != than.isLookup()) {
      return step.isLookup();
    }
    return back(step) > back(than);
  }

  private int back(Step step) {
    AppDraft from = app(step.lower());
    AppDraft to = app(step.higher());
    return from.table() != null && to.table() != null
        ? from.table() - to.table()
        : from.where().line() - to.where().line();
  }

  AppDraft app(String name) {
    return Objects.requireNonNull(apps.get(name));
  }

  /** The apps in topological order. */
  List<String> inOrder() {
    return inOrder;
  }

  /** The apps that must have lower tables than this one. */
  List<String> below(String app) {
    return below.getOrDefault(app, List.of());
  }

  /** The apps that must have higher tables than this one. */
  List<String> above(String app) {
    return above.getOrDefault(app, List.of());
  }

  /** Where packets begin: the app of table 0, or the first to which none leads. */
  String root() {
    return apps.values().stream()
        .filter(each -> each.table() != null && each.table() == 0)
        .map(AppDraft::name)
        .findFirst()
        .or(() -> inOrder.stream().filter(each -> !isLedTo(each)).findFirst())
        .orElseGet(inOrder::getFirst);
  }

  private boolean isLedTo(String app) {
    return steps.stream()
        .anyMatch(step -> (step.isLookup() ? step.lower() : step.higher()).equals(app));
  }

  /** One line for each app that no packet reaches. */
  List<String> warnings() {
    String root = root();
    return apps.values().stream()
        .filter(each -> !each.name().equals(root) && !isLedTo(each.name()))
        .map(each ->
            each.where()
                .bad(
                    "no app leads to " + Entry.quoted(each.name()),
                    "add it to the goto of an app, or remove it")
                .getMessage())
        .toList();
  }

  /**
   * Checks the table numbers against the edges.
   *
   * @throws BadFile if a goto does not lead up, or a look-up not down
   */
  void check(SequencedMap<String, Integer> tables) {
    for (Step step : steps) {
      int lower = tables.getOrDefault(step.lower(), 0);
      int higher = tables.getOrDefault(step.higher(), 0);
      if (lower >= higher) {
        throw step.isLookup()
            ? step.edge()
                .where()
                .bad(
                    "%s (table %s) looks up in %s (table %s), which is not lower"
                        .formatted(
                            Entry.quoted(step.higher()), higher, Entry.quoted(step.lower()), lower),
                    "write it under \"goto\", or change the tables")
            : step.edge()
                .where()
                .bad(
                    "%s (table %s) goes to %s (table %s), but a goto must lead to a higher table"
                        .formatted(
                            Entry.quoted(step.lower()), lower, Entry.quoted(step.higher()), higher),
                    "change the tables, or write it under \"lookup\", which returns");
      }
    }
  }
}
