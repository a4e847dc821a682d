package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.LearnTemplate;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Names;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An app's table on one switch, parsed and checked against the pipeline's graph.
 *
 * @param flows by the text from which they were parsed
 * @param learnedCookies the cookies of the learned entries that are still valid
 */
public record ParsedTable(
    Names names,
    Map<String, Flow> flows,
    List<Group> groups,
    List<Meter> meters,
    List<Long> learnedCookies) {

  public static final ParsedTable EMPTY =
      new ParsedTable(Names.NONE, Collections.emptyMap(), List.of(), List.of(), List.of());

  static ParsedTable of(
      Table table, int number, Set<Integer> targets, Names names, ParsedTable previous) {
    Map<String, Flow> known = names.equals(previous.names) ? previous.flows : EMPTY.flows;
    List<Group> groups =
        table.groups().stream().distinct().map(text -> FlowSyntax.group(text, names)).toList();
    Map<String, Flow> flows = new LinkedHashMap<>();
    Map<Flow.Key, Flow> byKey = new LinkedHashMap<>();
    ParsedTable parsed =
        new ParsedTable(
            names,
            Collections.unmodifiableMap(flows),
            groups,
            table.meters(),
            table.learnedCookies());
    for (Table.Line line : table.lines()) {
      try {
        Flow cached = known.get(line.text());
        Flow flow = cached == null ? FlowSyntax.flow(line.text(), names) : cached;
        require(flow.table() == number, "it names another table; an app writes only its own");
        require(
            flow.idleTimeoutS() == 0 && flow.hardTimeoutS() == 0,
            "it has a timeout; store a value with a lifetime instead");
        parsed.check(flow.actions(), targets);
        Flow same = byKey.putIfAbsent(flow.key(), flow);
        require(
            same == null || same.equals(flow),
            "another entry has the same match and priority; change one");
        flows.put(line.text(), flow);
      } catch (FlowSyntaxException e) {
        String entry = line.text().substring(line.text().indexOf("priority="));
        throw new IllegalArgumentException("entry '" + entry + "': " + e.getMessage(), e);
      }
    }
    return parsed;
  }

  private void check(List<Action> actions, Set<Integer> targets) {
    String offGraph = "it leads to a table outside the app's goto and lookup; use goTo or lookUp";
    for (Action action : actions) {
      switch (action) {
        case Action.GotoTable(int table) -> require(targets.contains(table), offGraph);
        case Action.Resubmit(int _, int table) -> require(targets.contains(table), offGraph);
        case Action.Track track ->
            require(
                track.table() == Action.Track.NOWHERE || targets.contains(track.table()), offGraph);
        case Action.Learn(LearnTemplate template) ->
            require(
                learnedCookies.contains(template.cookie()),
                "the controller would delete what it learns; use Table.learn");
        case Action.Metered(long id) ->
            require(
                meters.stream().anyMatch(meter -> meter.id() == id),
                "there is no such meter; use Table.limit");
        case Action.ToGroup(long id) ->
            require(
                groups.stream().anyMatch(group -> group.id() == id),
                "there is no such group; use Table.addGroup");
        case Action.Clone(List<Action> inside) -> check(inside, targets);
        case Action.WriteActions(List<Action> inside) -> check(inside, targets);
        default -> {}
      }
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new FlowSyntaxException(message);
    }
  }
}
