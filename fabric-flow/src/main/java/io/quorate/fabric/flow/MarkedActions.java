package io.quorate.fabric.flow;

import java.util.ArrayList;
import java.util.List;

/** Some of a flow's actions: these very ones, and not others that say the same. */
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
