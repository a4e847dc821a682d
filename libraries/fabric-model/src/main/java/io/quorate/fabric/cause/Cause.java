package io.quorate.fabric.cause;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a run failed. An event is named by its position among the events of the timeline, counted
 * from 0.
 *
 * @param summary at most three sentences: the rule, the faults that the failure needs, and the step
 *     at which the run went wrong
 * @param rule the rule that broke, as a sentence
 * @param timeNs when the failure showed
 * @param slot the guilty slot, or {@code TraceEvent.NO_SLOT}
 * @param key the guilty key, or empty
 * @param history the name of the history file that has the operations, or empty
 * @param operations the ids of the guilty operations in that history
 * @param events the events of the cause, ascending
 * @param keySteps the few steps that show why that step is wrong, in order
 * @param story what happened, in order
 * @param outline the story with one sentence for each routine exchange
 */
public record Cause(
    List<String> summary,
    String rule,
    long timeNs,
    long slot,
    String key,
    String history,
    List<Integer> operations,
    List<Integer> events,
    List<Sentence> keySteps,
    List<Sentence> story,
    List<Sentence> outline) {

  /** With the summary and a heading, a story fits in 40 lines. */
  static final int SENTENCES_MAX = 35;

  /** A sentence of the story, its time, and the events that it is about. */
  public record Sentence(long timeNs, String text, List<Integer> events) {
    public Sentence {
      events = List.copyOf(events);
    }
  }

  public Cause {
    operations = List.copyOf(operations);
    events = List.copyOf(events);
    summary = List.copyOf(summary);
    keySteps = List.copyOf(keySteps);
    story = List.copyOf(story);
    outline = List.copyOf(outline);
  }

  /** The step's sentence may be empty. */
  static List<String> summary(String rule, String faults, String step) {
    return Stream.of("Broken rule: " + rule + (rule.endsWith(".") ? "" : "."), faults, step)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /**
   * Returns the cause of a run's failure, or null if it did not fail.
   *
   * @throws io.quorate.base.file.BadFile if a file is damaged
   */
  public static @Nullable Cause of(SavedRun run) {
    if (run.isOfService() && !run.histories().isEmpty()) {
      int group = Suspects.of(run).group();
      List<SavedRun.CheckedHistory> all = run.histories();
      return ServiceCause.of(
          run,
          all.stream().filter(each -> each.group() == group).findFirst().orElse(all.getFirst()));
    }
    if (!run.violations().isEmpty()) {
      return ViolationCause.of(run);
    }
    return run.histories().stream()
        .filter(each -> each.findings().isInvalid())
        .findFirst()
        .map(each -> HistoryCause.of(run, each))
        .orElse(null);
  }
}
