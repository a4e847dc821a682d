package io.quorate.fabric.explore;

import java.util.List;
import java.util.function.BiFunction;

/** Explores a log in a world with a planted bug. Gives the run that shows the bug, or nothing. */
public final class ViewTrial implements BiFunction<String, Long, List<String>> {

  @Override
  public List<String> apply(String log, Long unused) {
    return ViewSearch.of(ViewScope.of(log, ViewScope.Fault.DRAFT_STAYS)).violation();
  }
}
