package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the step that let two members deliver different values in a slot, which is often long
 * before they did. It knows what protocols with a leader and a log have in common, and sees only
 * roles, states, writes, and which step led to which.
 */
final class Lapses {
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private final List<CausalStep> steps;

  /** The forms of the records that members write when they become candidates. */
  private final Set<String> electionRecords = new LinkedHashSet<>();

  private Lapses(List<CausalStep> steps) {
    this.steps = steps;
    steps.stream()
        .filter(step -> step.becomes("candidate"))
        .flatMap(Lapses::writes)
        .forEach(electionRecords::add);
  }

  /** Takes the steps that delivered the slot first, and then with another value. */
  static Optional<Blame> before(
      List<CausalStep> steps, CausalStep first, CausalStep second, long slot) {
    Lapses lapses = new Lapses(steps);
    // Early in a long run there may be lapses that did no harm to this slot.
    int from =
        Stream.of(first, second)
            .mapToInt(
                each -> lapses.electionBefore(each).map(lapses::candidacyOf).orElse(each).start())
            .min()
            .orElseThrow();
    List<Blame> found =
        Stream.of(
                lapses.forgetting(),
                lapses.secondLeaders(),
                lapses.staleVotes(),
                lapses.lateMessages(),
                Stream.of(first, second).flatMap(each -> lapses.unbacked(each, slot).stream()))
            .flatMap(each -> each)
            .filter(blame -> blame.step().start() >= from)
            .sorted(Comparator.comparingInt(blame -> blame.step().start()))
            .toList();
    if (found.isEmpty()) {
      return lapses.takeOver(first, second, slot);
    }
    Stream<CausalStep> consequences = found.stream().skip(1).limit(2).map(Blame::step);
    return Optional.of(found.getFirst().with(Stream.concat(consequences, Stream.of(first))));
  }

  /** A member restarts with less than it had when it last sent something. */
  private Stream<Blame> forgetting() {
    List<Blame> found = new ArrayList<>();
    Map<String, CausalStep> lastSent = new LinkedHashMap<>();
    for (CausalStep step : steps) {
      CausalStep sent = lastSent.get(step.node());
      if (sent != null && step.restarts()) {
        String lost = decrease(sent.stateAfter(), step.stateAfter());
        if (!lost.isEmpty()) {
          String remark =
              ", although it had %s when it sent %s at %s"
                  .formatted(lost, sent.lastSent(), Words.seconds(sent.timeNs()));
          found.add(Blame.probable(step, remark, sent));
        }
        lastSent.remove(step.node());
      }
      if (step.has(Kind.SEND)) {
        lastSent.put(step.node(), step);
      }
    }
    return found.stream();
  }

  /** One member helps two others to lead in the same term, which their states begin with. */
  private Stream<Blame> secondLeaders() {
    List<Blame> found = new ArrayList<>();
    Map<String, CausalStep> byTerm = new LinkedHashMap<>();
    for (CausalStep won : steps) {
      String term = won.becomes("leader") ? termAfter(won) : "";
      CausalStep other = NUMBER.matcher(term).find() ? byTerm.putIfAbsent(term, won) : null;
      if (other == null || other.node().equals(won.node()) || won.parent == null) {
        continue;
      }
      boolean otherWasLater = other.parent != null && other.parent.start() > won.parent.start();
      CausalStep vote = otherWasLater && other.parent != null ? other.parent : won.parent;
      CausalStep earlier =
          latestBefore(vote, step -> step.node().equals(vote.node()) && isVote(step, won));
      if (earlier == null || !termAfter(earlier).equals(term)) {
        continue;
      }
      CausalStep change =
          latestBefore(vote, step -> step.node().equals(vote.node()) && step.has(Kind.STATE));
      String remark =
          "; both %s and %s become leader of %s".formatted(other.node(), won.node(), term);
      found.add(Blame.probable(vote, remark, earlier, change, other, won));
    }
    return found.stream();
  }

  private static String termAfter(CausalStep step) {
    return step.stateAfter().split(",", -1)[0];
  }

  private static boolean isVote(CausalStep step, CausalStep won) {
    return step.has(each -> each.kind() == Kind.SEND && each.type().equals(won.first().type()));
  }

  /** A candidate wins with an answer that was sent before this candidacy began. */
  private Stream<Blame> staleVotes() {
    return steps.stream()
        .filter(won -> won.becomes("leader") && won.parent != null)
        .flatMap(won -> {
          CausalStep candidacy = candidacyOf(won);
          CausalStep asked = won.parent == null ? null : won.parent.parent;
          boolean isStale =
              asked != null
                  && asked.node().equals(won.node())
                  && !candidacy.equals(won)
                  && asked.last().position < candidacy.start();
          String remark = ", although that answers an earlier candidacy";
          return isStale
              ? Stream.of(Blame.probable(won, remark, won.parent, candidacy, asked))
              : Stream.empty();
        });
  }

  /** A message that a later one has overtaken sets its receiver back. */
  private Stream<Blame> lateMessages() {
    List<Blame> found = new ArrayList<>();
    Map<List<String>, CausalStep> newest = new LinkedHashMap<>();
    for (CausalStep step : steps) {
      if (step.first().origin == null) {
        continue;
      }
      CausalStep newer =
          newest.merge(
              List.of(step.first().sender(), step.node()),
              step,
              (known, next) -> sentAt(next) > sentAt(known) ? next : known);
      String lost = newer.equals(step) ? "" : decrease(step.stateBefore(), step.stateAfter());
      if (!lost.isEmpty()) {
        String remark =
            ", although it had %s and a later message from %s"
                .formatted(lost, step.first().sender());
        found.add(Blame.probable(step, remark, newer));
      }
    }
    return found.stream();
  }

  private static int sentAt(CausalStep step) {
    Occurrence origin = step.first().origin;
    return origin == null ? -1 : origin.position;
  }

  /** A member delivers on a leader's word, or on a follower's, with nothing from that leader. */
  private Optional<Blame> unbacked(CausalStep delivery, long slot) {
    CausalStep cause = delivery.parent;
    CausalStep won = electionBefore(delivery).orElse(null);
    if (cause == null
        || won == null
        || steps.stream().allMatch(step -> writes(step).count() == 0)) {
      return Optional.empty();
    }
    boolean byLeader = won.node().equals(delivery.node());
    CausalStep suspect = byLeader ? cause : delivery;
    CausalStep stored =
        latestBefore(
            delivery.last().position + 1,
            step ->
                step.node().equals(suspect.node())
                    && !step.roleBefore().equals("leader")
                    && writesEntries(step));
    if (suspect.node().equals(won.node()) || (stored != null && stored.start() > won.start())) {
      return Optional.empty();
    }
    String remark =
        ", although it has stored no entry from %s, the leader since %s"
                .formatted(won.node(), Words.seconds(won.timeNs()))
            + (byLeader ? "; on this answer %s delivers slot %s".formatted(won.node(), slot) : "");
    return Optional.of(
        Blame.probable(suspect, remark, delivery, won, lastEntry(suspect), suspect.parent));
  }

  private Stream<CausalStep> atNodeSince(CausalStep from, CausalStep to) {
    return steps.stream()
        .filter(step -> step.node().equals(to.node()))
        .filter(step -> step.start() > from.start() && step.start() <= to.last().position);
  }

  /** The steps that sent a leader each member's furthest answer of each form, and its election. */
  private Stream<CausalStep> behind(CausalStep delivery) {
    Optional<CausalStep> won = electionBefore(delivery);
    Map<String, CausalStep> answers = new LinkedHashMap<>();
    for (CausalStep step : won.stream().flatMap(each -> atNodeSince(each, delivery)).toList()) {
      Occurrence sent = step.first().origin;
      if (sent != null && step.parent != null && step.parent.first().origin != null) {
        answers.merge(
            sent.node() + form(sent.event.text()),
            step,
            (known, next) -> claim(next).compareTo(claim(known)) >= 0 ? next : known);
      }
    }
    return Stream.concat(
        answers.values().stream().flatMap(step -> Stream.ofNullable(step.parent)), won.stream());
  }

  /** How far an answer reaches: its slot or, for a protocol that names none, its last number. */
  private static BigInteger claim(CausalStep step) {
    Occurrence sent = step.first().origin;
    if (sent != null && sent.event.slot() != TraceEvent.NO_SLOT) {
      return BigInteger.valueOf(sent.event.slot());
    }
    return NUMBER
        .matcher(sent == null ? "" : sent.event.text())
        .results()
        .map(found -> new BigInteger(found.group()))
        .reduce(BigInteger.ZERO, (_, later) -> later);
  }

  private @Nullable CausalStep lastEntry(CausalStep before) {
    return latestBefore(before, step -> step.node().equals(before.node()) && writesEntries(step));
  }

  /** The election after which the slot had its second value. */
  private Optional<Blame> takeOver(CausalStep first, CausalStep second, long slot) {
    return electionBefore(second)
        .filter(won -> won.start() > first.start())
        .map(won ->
            new Blame(
                "It has gone wrong by",
                won,
                "; its log replaces the value that %s delivered in slot %s at %s, so either this election or that delivery is wrong"
                    .formatted(first.node(), slot, Words.seconds(first.timeNs())),
                Stream.concat(
                        Stream.of(won.parent, first, first.parent).flatMap(Stream::ofNullable),
                        behind(first))
                    .toList()));
  }

  /** The election of the step's node if it leads, or else of the sender of its message. */
  private Optional<CausalStep> electionBefore(CausalStep step) {
    String leader = step.roleBefore().equals("leader") ? step.node() : step.first().sender();
    return Optional.ofNullable(
        latestBefore(step, each -> each.node().equals(leader) && each.becomes("leader")));
  }

  /** The step that began the candidacy which this one wins; itself if that is not known. */
  private CausalStep candidacyOf(CausalStep won) {
    CausalStep began =
        latestBefore(
            won,
            step ->
                step.node().equals(won.node())
                    && step.has(Kind.SEND)
                    && step.has(each -> each.event.detail().role().equals("candidate")));
    return began == null ? won : began;
  }

  private @Nullable CausalStep latestBefore(CausalStep step, Predicate<CausalStep> test) {
    return latestBefore(step.start(), test);
  }

  private @Nullable CausalStep latestBefore(int position, Predicate<CausalStep> test) {
    return steps.reversed().stream()
        .filter(step -> step.start() < position && test.test(step))
        .findFirst()
        .orElse(null);
  }

  private boolean writesEntries(CausalStep step) {
    return writes(step).anyMatch(form -> !electionRecords.contains(form));
  }

  private static Stream<String> writes(CausalStep step) {
    return step.events.stream().filter(Occurrence::isWrite).map(each -> form(each.event.text()));
  }

  private static String form(String text) {
    return NUMBER.matcher(text).replaceAll("#");
  }

  /** The first part of a state that is there in another with a lower number; empty if none. */
  private static String decrease(String before, String after) {
    for (String old : before.split(", ", -1)) {
      for (String now : after.split(", ", -1)) {
        if (form(old).equals(form(now)) && number(now).compareTo(number(old)) < 0) {
          return old;
        }
      }
    }
    return "";
  }

  private static BigInteger number(String text) {
    return new BigInteger(
        NUMBER.matcher(text).results().findFirst().map(MatchResult::group).orElse("0"));
  }
}
