package io.quorate.fabric.campaign;

import io.quorate.base.file.BadFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The reports of several ranges of seeds of one fabric, as one campaign would have given them: up
 * to the lowest seed that failed.
 *
 * @param whole the sum; its time is that of all parts together
 * @param gaps the seeds from the first to the last of all parts that none has run
 */
public record SoakMerge(SavedSoak whole, List<SeedRange> gaps) {

  /** A report, and the file that it came from. */
  public record Source(String file, SavedSoak soak) {}

  /**
   * Merges at least one report.
   *
   * @throws BadFile if two have a seed in common, or differ in version, options or input files
   */
  public static SoakMerge of(List<Source> sources) {
    List<Source> sorted =
        sources.stream()
            .sorted(Comparator.comparingLong(each -> each.soak().part().seeds().first()))
            .toList();
    sorted.forEach(each -> requireAlike(sorted.getFirst(), each));
    List<Source> run = sorted.stream().filter(each -> each.soak().part().done() > 0).toList();
    for (int i = 1; i < run.size(); i++) {
      requireApart(run.get(i - 1), run.get(i));
    }
    SeedRange all =
        new SeedRange(
            sorted.getFirst().soak().part().seeds().first(),
            sorted.stream()
                .mapToLong(each -> each.soak().part().seeds().last())
                .max()
                .orElseThrow());
    SoakTally tally = new SoakTally();
    List<SeedRange> gaps = new ArrayList<>();
    long last = all.first() - 1;
    long elapsedNs = 0;
    for (Source each : run) {
      if (tally.hasFailed()) {
        break;
      }
      if (covered(each).first() != last + 1) {
        gaps.add(new SeedRange(last + 1, covered(each).first() - 1));
      }
      last = covered(each).last();
      tally.add(each.soak().part());
      elapsedNs += each.soak().part().elapsedNs();
    }
    if (!tally.hasFailed() && last != all.last()) {
      gaps.add(new SeedRange(last + 1, all.last()));
    }
    return new SoakMerge(sorted.getFirst().soak().with(tally.part(all, elapsedNs)), gaps);
  }

  private static SeedRange covered(Source source) {
    SoakPart part = source.soak().part();
    return new SeedRange(part.seeds().first(), part.seeds().first() + part.done() - 1);
  }

  private static void requireApart(Source lower, Source higher) {
    if (covered(higher).first() <= covered(lower).last()) {
      long last = Math.min(covered(lower).last(), covered(higher).last());
      throw BadFile.whole(
          higher.file(),
          "seeds %s are also in %s"
              .formatted(new SeedRange(covered(higher).first(), last), lower.file()),
          "leave one of them out, or run ranges that do not overlap");
    }
  }

  private static void requireAlike(Source first, Source other) {
    requireSame(first, other, "version", SavedSoak::version);
    requireSame(first, other, "options", soak -> "'" + soak.options().strip() + "'");
    requireSame(first, other, "fabric and faults of digest", SavedSoak::inputs);
  }

  private static void requireSame(
      Source first, Source other, String what, Function<SavedSoak, String> property) {
    String own = property.apply(other.soak());
    String expected = property.apply(first.soak());
    if (!own.equals(expected)) {
      throw BadFile.whole(
          other.file(),
          "was run with %s %s, but %s with %s".formatted(what, own, first.file(), expected),
          "merge only reports of the same version, files and options");
    }
  }
}
