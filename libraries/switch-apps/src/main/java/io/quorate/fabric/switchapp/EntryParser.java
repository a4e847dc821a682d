package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.LearnTemplate;
import io.quorate.fabric.flow.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses the entries of one app on one switch, and checks them against the pipeline's graph.
 *
 * @param targets the tables that they may lead to
 * @param known by their text, entries without names that other switches have parsed
 */
record EntryParser(int table, Set<Integer> targets, Names names, Map<String, Flow> known) {

  /** Throws {@link FlowSyntaxException}. */
  Flow parse(String text) {
    Flow flow =
        hasName(text)
            ? FlowSyntax.flow(text, names)
            : known.computeIfAbsent(text, _ -> FlowSyntax.flow(text, names));
    require(flow.table() == table, "it names another table; an app writes only its own");
    require(
        flow.idleTimeoutS() == 0 && flow.hardTimeoutS() == 0,
        "it has a timeout; store a value with a lifetime instead");
    return flow;
  }

  /** Lets other parsers use the result of {@link #parse}. */
  void share(String text, Flow flow, Map<String, Flow> with) {
    if (!hasName(text)) {
      with.put(text, flow);
    }
  }

  /** True if a word of the text is the name of a port or a host. */
  private boolean hasName(String text) {
    if (names.ports().isEmpty() && names.macs().isEmpty()) {
      return false;
    } else if (text.indexOf('"') >= 0) {
      return true;
    }
    for (int start = 0, end = 0; start < text.length(); start = ++end) {
      while (end < text.length() && isInName(text, end)) {
        end++;
      }
      if (end > start && !Character.isDigit(text.charAt(start))) {
        String word = text.substring(start, end);
        if (names.ports().containsKey(word) || names.macs().containsKey(word)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isInName(String text, int at) {
    char c = text.charAt(at);
    return Character.isLetterOrDigit(c)
        || c == '_'
        || c == '.'
        || (c == '-' && !text.startsWith("->", at));
  }

  /** The groups, meters and cookies that the entry uses. Throws if it leaves the graph. */
  List<Installed.Id> needs(Flow flow) {
    List<Installed.Id> needs = new ArrayList<>();
    check(flow.actions(), needs);
    return List.copyOf(needs);
  }

  private void check(List<Action> actions, List<Installed.Id> needs) {
    String offGraph = "it leads to a table outside the app's goto and lookup; use goTo or lookUp";
    for (Action action : actions) {
      switch (action) {
        case Action.GotoTable(int next) -> require(targets.contains(next), offGraph);
        case Action.Resubmit(int _, int next) -> require(targets.contains(next), offGraph);
        case Action.Track track ->
            require(
                track.table() == Action.Track.NOWHERE || targets.contains(track.table()), offGraph);
        case Action.Learn(LearnTemplate learn) -> needs.add(Installed.Id.cookie(learn.cookie()));
        case Action.Metered(long id) -> needs.add(Installed.Id.meter(id));
        case Action.ToGroup(long id) -> needs.add(Installed.Id.group(id));
        case Action.Clone(List<Action> inside) -> check(inside, needs);
        case Action.WriteActions(List<Action> inside) -> check(inside, needs);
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
