package io.quorate.hosts.supervision;

import io.quorate.hosts.site.Note.Trouble;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.Stance;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the members have lately said about hosts that fail at a step, this member among them. */
public final class FatalStepReports {

  private static final int FRESH_PATIENCES = 5;

  private final Site site;

  /** By node, the latest note and when it came. */
  private final @Nullable Trouble[] notes;

  private final long[] heardNs;

  /** Until then some member is known to have a failing host. */
  private long openUntilNs = Long.MIN_VALUE;

  FatalStepReports(Site site) {
    this.site = site;
    this.notes = new Trouble[site.members + 1];
    this.heardNs = new long[site.members + 1];
  }

  public void take(int node, Trouble note) {
    notes[node] = note;
    heardNs[node] = site.nowNs();
    if (note.failing() + note.hanging() > 0) {
      openUntilNs = site.nowNs() + FRESH_PATIENCES * site.patienceNs;
    }
  }

  boolean isOpen() {
    return site.nowNs() < openUntilNs;
  }

  private @Nullable Trouble of(int node) {
    return site.nowNs() - heardNs[node] < FRESH_PATIENCES * site.patienceNs ? notes[node] : null;
  }

  private Stream<Trouble> fresh() {
    return IntStream.rangeClosed(1, site.members).mapToObj(this::of).filter(Objects::nonNull);
  }

  /** True if the counts add up to more than half of the hosts that are fed. */
  private boolean areMost(ToIntFunction<Trouble> count) {
    int hosts = 0;
    for (int node = 1; node <= site.members; node++) {
      Trouble note = of(node);
      hosts += note == null ? site.hostsAt(node) : note.hosts();
    }
    return 2 * fresh().mapToInt(count).sum() > hosts;
  }

  /**
   * The last step at which most hosts fail, or 0. For a step that {@code isForced}, one host is
   * enough.
   */
  long candidate(LongPredicate isForced) {
    return fresh()
        .mapToLong(Trouble::fatal)
        .filter(step ->
            isForced.test(step) || areMost(each -> each.fatal() == step ? each.failing() : 0))
        .max()
        .orElse(0);
  }

  boolean doMostHang() {
    return areMost(Trouble::hanging);
  }

  /** True if at least half of the hosts hang whose members answer. */
  boolean doManyHang() {
    return 2 * fresh().mapToInt(Trouble::hanging).sum() >= fresh().mapToInt(Trouble::hosts).sum();
  }

  /** True while most hosts cannot get past a step that none has finished. */
  public boolean isHalted() {
    return isOpen() && (doMostHang() || candidate(_ -> false) > finished());
  }

  /** The last step that any member knows to be finished. */
  long finished() {
    return fresh().mapToLong(Trouble::finished).max().orElse(0);
  }

  /** True if a member with hosts does not answer. */
  boolean isAnyAbsent() {
    return IntStream.rangeClosed(1, site.members)
        .anyMatch(node -> of(node) == null && site.hostsAt(node) > 0);
  }

  /** The gravest stance that a member who answers has on this step. */
  Stance stanceOn(long step) {
    return finished() >= step
        ? Stance.FINISHED
        : fresh()
            .map(each -> each.candidate() == step ? each.stance() : Stance.UNDECIDED)
            .max(Comparator.naturalOrder())
            .orElse(Stance.UNDECIDED);
  }
}
