package io.quorate.hosts.step;

import java.util.List;

/** A server in deterministic mode, as its host sees it. */
public interface StepTaker {
  /** True if {@link #take} would run this request or tick. */
  boolean isNext(Step step);

  /** Returns the reports for the step's sender, at least one. */
  List<StepReport> take(Step step);
}
