package io.quorate.sim.explore;

import static io.quorate.sim.explore.VoteScope.Fault.COPIED_STATE;
import static io.quorate.sim.explore.VoteScope.Fault.LOST_REPLY;

import java.util.List;
import java.util.function.BiFunction;

/** Explores a log in a world with a planted bug. Gives the run that shows the bug, or nothing. */
public final class VoteTrial implements BiFunction<String, Long, List<String>> {

  @Override
  public List<String> apply(String log, Long unused) {
    return VoteSearch.of(VoteScope.of(log, LOST_REPLY, COPIED_STATE)).violation();
  }
}
