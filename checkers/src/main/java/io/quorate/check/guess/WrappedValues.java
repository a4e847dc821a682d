package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.MalformedHistory;
import java.util.Collection;
import java.util.Map;

/** Rejects scalars that are read back inside a list or map, for example with a revision. */
final class WrappedValues {

  private WrappedValues() {}

  static void requireNone(History history, String file) {
    boolean writes = false;
    boolean collects = false;
    for (Call call : history.calls()) {
      Object value =
          call.f().equals("cas") && call.input() instanceof Pair casPair
              ? casPair.getLast()
              : call.input();
      if (Vocabulary.PLAIN_READS.contains(call.f())
          || Vocabulary.STORE_NOTHING.contains(call.f())) {
        continue;
      }
      if (!Vocabulary.STORE_VALUES.contains(call.f())) {
        return;
      }
      collects |= Vocabulary.ACCUMULATING.contains(call.f());
      if (value instanceof Collection || value instanceof Map) {
        return;
      }
      writes |= value != null;
    }
    for (Call call : history.calls()) {
      boolean isMany = call.output() instanceof Collection && !collects;
      boolean wraps = writes && (isMany || call.output() instanceof Map);
      if (Vocabulary.PLAIN_READS.contains(call.f()) && wraps) {
        throw new MalformedHistory(
            file,
            0,
            String.format(
                "%s returns %s, but only single values were written; put only the value that was"
                    + " read in the value field",
                call.f(), Edn.print(call.output())));
      }
    }
  }
}
