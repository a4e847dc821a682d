package io.quorate.sim.explore;

import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.cause.ViolationFile;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.trace.TimelineWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of an exploration.
 *
 * @param reached the situations after the opening; null for a user's protocol, and for a search
 *     that has found a violation or filled the heap
 */
public record Explored(
    SearchScope scope,
    Explorer.Extent extent,
    Ending ending,
    @Nullable Set<Situation> reached,
    @Nullable ShortestRun counterexample) {

  /** Why the search ended. It is also complete if it has found a shortest violation. */
  public enum Ending {
    COMPLETE,
    OUT_OF_TIME,
    OUT_OF_MEMORY
  }

  public Report report() {
    boolean isComplete = ending == Ending.COMPLETE;
    RunOutcome outcome =
        counterexample != null
            ? RunOutcome.VIOLATION
            : isComplete ? RunOutcome.FINE : RunOutcome.UNKNOWN;
    Line states =
        Line.format(
                Label.STATES,
                "%,d of the group, %,d of single members; %.1f s, %,d MiB",
                extent.states(),
                extent.memberStates(),
                extent.elapsedNs() / 1e9,
                extent.bytes() >> 20)
            .with("states", extent.states())
            .with("member-states", extent.memberStates())
            .with("elapsed-ns", extent.elapsedNs())
            .with("memory-bytes", extent.bytes());
    return Report.indented(
            outcome,
            RunLines.outcome(outcome),
            Line.of(Label.SCOPE, scope.toString()).with("scope", scope.toString()))
        .plus(opening())
        .plus(
            List.of(
                states,
                Line.field("ending", word(ending).replace(' ', '-')).with("depth", extent.depth())))
        .plus(reached == null ? List.of() : situations(reached))
        .plus(counterexample == null ? List.of(verdict()) : violation(counterexample));
  }

  private List<Line> opening() {
    String text = scope.opening().text();
    return text.isEmpty() ? List.of() : List.of(Line.of(Label.OPENING, text).with("opening", text));
  }

  private static List<Line> situations(Set<Situation> reached) {
    Set<Situation> others = EnumSet.allOf(Situation.class);
    others.removeAll(reached);
    return List.of(situations(Label.REACHED, reached), situations(Label.NOT_REACHED, others));
  }

  private static Line situations(Label label, Set<Situation> situations) {
    List<String> words = situations.stream().map(Situation::words).toList();
    return Line.of(label, words.isEmpty() ? "nothing" : String.join(", ", words))
        .with(label.word().replace(' ', '-'), words);
  }

  private static String word(Ending ending) {
    return ending.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private Line verdict() {
    return Line.of(
        Label.VERDICT,
        ending == Ending.COMPLETE
            ? "no violation in any run of this scope"
            : "unknown, %s; no violation in any run of up to %s"
                .formatted(word(ending), Line.counted(extent.depth(), "step")));
  }

  private List<Line> violation(ShortestRun found) {
    Violation broken = found.violation();
    String beginning = opening().isEmpty() ? "start" : "opening";
    String others = ending == Ending.COMPLETE ? "none is shorter" : "a shorter one may exist";
    return List.of(
        RunLines.violations(List.of(broken.invariant() + ": " + broken.what()))
            .with(
                "violations",
                List.of(
                    Line.object(
                        "invariant",
                        broken.invariant(),
                        "time-ns",
                        broken.timeNs(),
                        "what",
                        broken.what()))),
        Line.of(
                Label.RUN,
                "%s after the %s; %s"
                    .formatted(Line.counted(found.steps(), "step"), beginning, others))
            .with("steps", found.steps())
            .with("end-ns", broken.timeNs()));
  }

  /**
   * Saves the counterexample as a run directory, under the first free name of {@code wanted},
   * {@code wanted-2} and so on, and returns that.
   *
   * @throws BadFile if it cannot be written
   */
  public Path save(Path wanted) {
    ShortestRun found = Objects.requireNonNull(counterexample);
    try {
      StagedDirectory draft = StagedDirectory.reserve(wanted.toAbsolutePath().normalize());
      try {
        draft.write(RunDirectory.SCOPE, scope + "\n");
        draft.write("fabric.yaml", found.fabric());
        try (TimelineWriter timeline = TimelineWriter.create(draft.file(TimelineFile.NAME))) {
          found.timeline().forEach(timeline::log);
        }
        ViolationFile.write(
            draft.file(ViolationFile.NAME), found.violation().timeNs(), found.breach());
        draft.write("summary.txt", report().text());
        draft.write("summary.json", report().json());
        draft.moveTo(draft.place());
        return wanted.resolveSibling(draft.place().getFileName());
      } finally {
        draft.discard();
      }
    } catch (IOException | UncheckedIOException e) {
      throw BadFile.whole(
          wanted.toString(), "cannot be written: " + e.getMessage(), "choose a writable directory");
    }
  }
}
