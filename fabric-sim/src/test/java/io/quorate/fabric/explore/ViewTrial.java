package io.quorate.fabric.explore;

import static io.quorate.fabric.explore.ViewScope.Fault.DRAFT_STAYS;
import static io.quorate.fabric.explore.ViewScope.Fault.LOST_REPLY;

import java.util.List;
import java.util.function.BiFunction;

/** Explores a log in a world with a planted bug. Gives the run that shows the bug, or nothing. */
public final class ViewTrial implements BiFunction<String, Long, List<String>> {

  @Override
  public List<String> apply(String log, Long unused) {
    List<String> run = ViewSearch.of(ViewScope.of(log, DRAFT_STAYS)).violation();
    return run.isEmpty()
        ? ViewSearch.of(ViewScope.of(log, LOST_REPLY, LOST_REPLY)).violation()
        : run;
  }
}
