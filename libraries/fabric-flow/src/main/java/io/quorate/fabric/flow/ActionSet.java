package io.quorate.fabric.flow;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Actions executed together in the order that OpenFlow gives them, whatever the order in which they
 * were written: pop, push, TTL, then all writes as they came, then one output action. The last pop,
 * push and TTL count; of the output actions a group goes before an output and that before a
 * resubmit. A set without an output action does nothing.
 */
final class ActionSet {
  private static final int TRACK = 0;
  private static final int RESUBMIT = 1;
  private static final int OUTPUT = 2;
  private static final int GROUP = 3;

  private ActionSet() {}

  /** The actions to execute, in order. */
  static List<Action> ordered(List<Action> written) {
    @Nullable Action pop = null;
    @Nullable Action push = null;
    @Nullable Action ttl = null;
    @Nullable Action out = null;
    List<Action> writes = new ArrayList<>();
    for (Action action : written) {
      switch (action) {
        case Action.PopVlan _ -> pop = action;
        case Action.PushVlan _ -> push = action;
        case Action.DecTtl _ -> ttl = action;
        case Action.SetField _, Action.SetWideField _, Action.Move _ -> writes.add(action);
        case Action.ModVlanVid _, Action.ModVlanPcp _ -> writes.add(action);
        default -> out = out == null || rank(action) >= rank(out) ? action : out;
      }
    }
    List<Action> order = new ArrayList<>();
    if (out != null) {
      addIfThere(order, pop);
      addIfThere(order, push);
      addIfThere(order, ttl);
      order.addAll(writes);
      order.add(out);
    }
    return order;
  }

  /** Refuses what OpenFlow does not allow in an action set. */
  static void checkAllowed(Action action, String where) {
    boolean allowed =
        switch (action) {
          case Action.PopVlan _, Action.PushVlan _, Action.DecTtl _ -> true;
          case Action.SetField _, Action.SetWideField _, Action.Move _ -> true;
          case Action.ModVlanVid _, Action.ModVlanPcp _ -> true;
          case Action.Output _, Action.ToGroup _, Action.Resubmit _ -> true;
          case Action.OutputField _, Action.GotoTable _, Action.WriteMetadata _ -> false;
          case Action.WriteActions _, Action.ClearActions _, Action.Clone _ -> false;
          case Action.FinTimeout _ -> false;
          case Action.Learn _, Action.Note _, Action.RunCode _, Action.Exit _ -> false;
          case Action.OutputTruncated _, Action.ToController _, Action.Metered _ -> false;
          case Action.Push _, Action.Pop _, Action.Conjunction _, Action.Multipath _ -> false;
          case Action.CheckLength _, Action.ClearTracking _ -> false;
          case Action.Track _ -> true;
          case Action.Sample _ -> false;
        };
    if (!allowed) {
      throw new FlowSyntaxException(
          "'" + ActionText.of(action, "tp", Names.NONE) + "' is not allowed " + where);
    }
  }

  private static int rank(Action out) {
    return switch (out) {
      case Action.ToGroup _ -> GROUP;
      case Action.Output _ -> OUTPUT;
      case Action.Track _ -> TRACK;
      default -> RESUBMIT;
    };
  }

  private static void addIfThere(List<Action> order, @Nullable Action action) {
    if (action != null) {
      order.add(action);
    }
  }
}
