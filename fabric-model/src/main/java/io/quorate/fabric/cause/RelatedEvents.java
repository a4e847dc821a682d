package io.quorate.fabric.cause;

import io.quorate.check.history.Operation;
import io.quorate.check.report.Findings;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes as the cause the events about the guilty slot or operations, and the faults before them.
 */
final class RelatedEvents {

  private static final Pattern SLOT = Pattern.compile("\\bslot (\\d{1,18})\\b");
  private static final int EVENTS_MAX = 2_000;
  private static final int SENTENCES_MAX = 30;

  private final List<Integer> events = new ArrayList<>();
  private final List<Cause.Sentence> story = new ArrayList<>();

  private RelatedEvents(SavedRun run, long untilNs, Predicate<TraceEvent> guilty) {
    run.forEachEvent(
        (event, position) -> {
          boolean context = event.kind() == Kind.FAULT || event.kind() == Kind.ELECTION;
          if (event.timeNs() <= untilNs && (context || guilty.test(event))) {
            events.add(position);
            if (!event.kind().isFrame()) {
              story.add(new Cause.Sentence(sentence(event), List.of(position)));
            }
          }
        });
  }

  static @Nullable Cause cause(SavedRun run) {
    if (!run.violations().isEmpty()) {
      return ofViolation(run, run.violations().getFirst());
    }
    return run.histories().stream()
        .filter(each -> each.findings().isInvalid())
        .findFirst()
        .map(each -> ofHistory(run, each))
        .orElse(null);
  }

  private static Cause ofViolation(SavedRun run, Violation violation) {
    Matcher named = SLOT.matcher(violation.what());
    long slot = named.find() ? Long.parseLong(named.group(1)) : TraceEvent.NO_SLOT;
    RelatedEvents related =
        new RelatedEvents(
            run, violation.timeNs(), event -> slot != TraceEvent.NO_SLOT && event.slot() == slot);
    String rule =
        (violation.invariant().isEmpty() ? "" : violation.invariant() + ": ") + violation.what();
    return related.cause(rule, violation.timeNs(), slot, "", "", List.of());
  }

  private static Cause ofHistory(SavedRun run, SavedRun.CheckedHistory checked) {
    Findings findings = checked.findings();
    Set<Long> timesNs = new LinkedHashSet<>();
    for (int id : findings.involved()) {
      Operation operation = checked.history().operation(id);
      timesNs.add(operation.invokedNs());
      timesNs.add(operation.returnedNs());
    }
    long lastNs = timesNs.stream().reduce(0L, Math::max);
    RelatedEvents related =
        new RelatedEvents(
            run,
            lastNs,
            event ->
                (event.kind() == Kind.REQUEST || event.kind() == Kind.REPLY)
                    && timesNs.contains(event.timeNs()));
    return related.cause(
        findings.explanation().lines().findFirst().orElse(""),
        lastNs,
        TraceEvent.NO_SLOT,
        findings.orders().isEmpty() ? "" : findings.orders().getFirst().key(),
        checked.file(),
        findings.involved());
  }

  private Cause cause(
      String rule, long timeNs, long slot, String key, String history, List<Integer> operations) {
    return new Cause(
        rule,
        timeNs,
        slot,
        key,
        history,
        operations,
        last(events, EVENTS_MAX),
        last(story, SENTENCES_MAX));
  }

  private static <T> List<T> last(List<T> all, int count) {
    return all.subList(Math.max(0, all.size() - count), all.size());
  }

  private static String sentence(TraceEvent event) {
    String who = event.node().isEmpty() ? "" : event.node() + " ";
    String slot = event.slot() == TraceEvent.NO_SLOT ? "" : " (slot " + event.slot() + ")";
    String what =
        switch (event.kind()) {
          case REQUEST -> "sends " + event.text();
          case REPLY -> "receives " + event.text();
          case CHOSEN -> "completes a quorum";
          default -> event.text();
        };
    return who + what + slot + ".";
  }
}
