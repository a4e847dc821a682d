package io.quorate.fabric.flow;

import java.util.ArrayList;
import java.util.List;

/** A subset of a flow's actions, compared by identity rather than equality. */
@SuppressWarnings("ReferenceEquality")
final class MarkedActions {
  private final List<Action> marked = new ArrayList<>();

  void add(Action action) {
    marked.add(action);
  }

  boolean contains(Action action) {
    for (Action each : marked) {
      if (each == action) {
        return true;
      }
    }
    return false;
  }
}
