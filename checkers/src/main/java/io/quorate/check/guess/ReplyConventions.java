package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Meaning;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates interpretations of ambiguous replies; each rewrites calls for the models.
 *
 * <p>Numeric replies are assumed to follow one convention throughout: they are unrelated to
 * success, or 0 means failure, or only 0 means success. The last two require that most updates
 * succeed. Appends and additions may return a size ({@link SizeReplies}). If a function returns
 * several kinds of words, each may be a rejection.
 */
final class ReplyConventions {
  private enum Numbers {
    NOTHING,
    ZERO_SAYS_NO,
    ZERO_SAYS_YES
  }

  private static final class Style {
    int answers;
    int zeroes;
    int others;

    /** The number of conditional operations that returned a success word. */
    int agreed;

    boolean repeats;
    final Set<List<@Nullable Object>> numbers = new HashSet<>();
    final Set<String> shapes = new HashSet<>();
  }

  private static final Pattern DIGITS = Pattern.compile("[0-9a-fA-F]{4,}|[0-9]+");

  /** With fewer replies, revisions (which never repeat) cannot be told from status codes. */
  private static final int FEW = 3;

  private static final int HTTP_FROM = 200;
  private static final int HTTP_TO = 599;

  private final List<Call> calls;
  private final Map<String, Style> styles = new HashMap<>();
  private final Set<@Nullable Object> values = new HashSet<>();

  /** Functions whose numeric replies are status codes. */
  private final Set<String> statuses = new HashSet<>();

  /** Functions whose replies may be the old or new state. */
  private final Set<String> returningState = new HashSet<>();

  /** Whether any numeric reply exceeds 1. */
  private boolean areLarge;

  private boolean countChanges;

  ReplyConventions(History history) {
    this.calls = history.calls();
    findStatuses();
    for (int id = 0; id < history.size(); id++) {
      Call call = history.call(id);
      boolean refused = call.outcome() != Outcome.OK || Boolean.FALSE.equals(call.output());
      if (Functions.isChange(call.f()) && !refused) {
        count(call, styles.computeIfAbsent(call.f(), f -> new Style()));
      }
      countChanges |= refused && isOfElement(call.f());
    }
    for (Call call : calls) {
      boolean casPair = call.f().equals("cas") && call.input() instanceof Pair;
      values.addAll(casPair ? (Pair) call.input() : Collections.singletonList(call.input()));
    }
    values.remove(null);
    if (SizeReplies.areLikely(history)) {
      returningState.addAll(Vocabulary.ACCUMULATING);
    }
    for (String f : Vocabulary.MAY_RETURN_STATE) {
      if (showsValues(f)) {
        returningState.add(f);
      }
    }
  }

  /** Status codes all exceed 1 and repeat; if there are few, they must look like HTTP codes. */
  private void findStatuses() {
    Map<String, List<Call>> byFunction = new HashMap<>();
    for (Call call : calls) {
      if (Functions.isChange(call.f()) && answer(call) instanceof Long) {
        byFunction.computeIfAbsent(call.f(), f -> new ArrayList<>()).add(call);
      }
    }
    byFunction.forEach((f, answered) -> {
      Set<Object> numbers = new HashSet<>();
      Set<Object> ofKeys = new HashSet<>();
      boolean beyond = true;
      boolean http = answered.size() < FEW;
      for (Call call : answered) {
        long number = answer(call) instanceof Long n ? n : 0;
        numbers.add(number);
        ofKeys.add(new Pair(call.key(), number));
        beyond &= number > 1;
        http &= number >= HTTP_FROM && number <= HTTP_TO;
      }
      if (numbers.size() > 1 && beyond && (http || ofKeys.size() < answered.size())) {
        statuses.add(f);
      }
    });
  }

  private void count(Call call, Style style) {
    Long number = number(call);
    style.answers++;
    if (number != null) {
      style.zeroes += number == 0 ? 1 : 0;
      style.others += number == 0 ? 0 : 1;
      style.repeats |= !style.numbers.add(new Pair(call.key(), number));
      areLarge |= number > 1;
      countChanges |= isOfElement(call.f()) && answer(call) instanceof Long;
    } else if (Vocabulary.CONDITIONALS.contains(call.f())
        && ReplyKind.of(call.output()) == ReplyKind.YES) {
      style.agreed++;
    } else {
      style.shapes.add(shape(call));
    }
  }

  private static @Nullable Object answer(Call call) {
    return call.output() instanceof Ambiguous(Object answer) ? answer : null;
  }

  /** Set and map updates may report whether they changed anything. */
  private static boolean isOfElement(String f) {
    return f.equals("add") || Vocabulary.DELETES.contains(f);
  }

  /** Returns the reply as a number that may encode success or failure, or null. */
  private @Nullable Long number(Call call) {
    Object answer = statuses.contains(call.f()) ? null : answer(call);
    if (answer instanceof Long n) {
      return n >= 0 ? n : null;
    }
    boolean word = isOfElement(call.f()) && !(answer instanceof Map) && answer != null;
    return switch (word ? ReplyKind.of(answer) : ReplyKind.AMBIGUOUS) {
      case YES -> (Long) 1L;
      case ABSENT, MISMATCH -> (Long) 0L;
      case NOTHING, NO, INDETERMINATE, AMBIGUOUS -> null;
    };
  }

  /** Groups replies that differ only in digits. A 0 in a map may count the changed rows. */
  private static String shape(Call call) {
    Object answer = answer(call);
    return answer instanceof Map<?, ?> reply
        ? "map " + reply.containsValue(0L)
        : answer instanceof Long
            ? answer.toString()
            : DIGITS.matcher(String.valueOf(answer)).replaceAll("#");
  }

  private boolean showsValues(String f) {
    boolean any = false;
    for (Call call : calls) {
      Object answer = call.f().equals(f) ? answer(call) : null;
      if (answer != null) {
        any = f.equals("append") ? SizeReplies.isWhole(call, answer) : values.contains(answer);
        if (!any) {
          return false;
        }
      }
    }
    return any;
  }

  /** Returns groups of interpretations. A valid history must pass under one from each group. */
  List<List<UnaryOperator<Call>>> plausible() {
    boolean onlyCasReturnsState =
        returningState.equals(Set.of("cas")) && !casReturns(true) && !casReturns(false);
    boolean casReturnsOld = casReturns(true);
    List<List<UnaryOperator<Call>>> all = new ArrayList<>();
    for (Numbers numbers : Numbers.values()) {
      if (isPlausible(numbers)) {
        List<UnaryOperator<Call>> readings = new ArrayList<>();
        if (returningState.isEmpty() || onlyCasReturnsState) {
          readings.add(call -> read(call, numbers, false));
        }
        if (!returningState.isEmpty()) {
          readings.add(call ->
              asState(
                  call,
                  casReturnsOld && call.f().equals("cas") ? Meaning.OLD : Meaning.NEW,
                  numbers));
          readings.add(call -> asState(call, Meaning.OLD, numbers));
        }
        all.add(readings);
      }
    }
    return all;
  }

  private boolean casReturns(boolean expected) {
    for (Call call : calls) {
      if (call.f().equals("cas") && call.input() instanceof Pair pair && answer(call) != null) {
        if (Objects.equals(answer(call), expected ? pair.getFirst() : pair.getLast())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Most updates should succeed, although a release may find the lock already free. */
  private boolean isPlausible(Numbers numbers) {
    int zeroes = 0;
    int others = 0;
    int surplus = 0;
    boolean frees = false;
    for (Map.Entry<String, Style> each : styles.entrySet()) {
      Style style = each.getValue();
      String f = each.getKey();
      zeroes += style.zeroes;
      others += style.others + style.agreed;
      surplus += style.agreed;
      if (!f.equals("cas") && !Vocabulary.DELETES.contains(f) && !Vocabulary.ACQUIRES.contains(f)) {
        surplus += style.others - style.zeroes;
      }
      frees |= Vocabulary.RELEASES.contains(f);
    }
    boolean mixed = zeroes > 0 && others > 0;
    int slack = frees && mixed ? 1 : 0;
    boolean truths = zeroes > 0 || (countChanges && !areLarge);
    return switch (numbers) {
      case NOTHING ->
          !mixed
              || styles.keySet().stream()
                  .allMatch(f -> Vocabulary.INSERTS.contains(f) && !isOfElement(f));
      case ZERO_SAYS_NO -> truths && surplus >= -slack;
      case ZERO_SAYS_YES -> mixed && surplus <= slack;
    };
  }

  /** Applies a numeric convention. If {@code weakly}, a rejection reveals nothing of the state. */
  private Call read(Call call, Numbers numbers, boolean weakly) {
    Object answer = answer(call);
    if (answer == null || Vocabulary.TAKES.contains(call.f())) {
      return call;
    }
    Long number = number(call);
    boolean truth =
        numbers == Numbers.ZERO_SAYS_NO || (isOfElement(call.f()) && !areLarge && !weakly);
    if (number == null || numbers == Numbers.NOTHING || (!weakly && counts(call))) {
      return Meanings.read(Meaning.OK, call, answer);
    }
    boolean yes = (number != 0) == truth;
    Meaning no = weakly ? Meaning.FAIL : Meaning.NO;
    return Meanings.read(!yes ? no : truth && !weakly ? Meaning.YES : Meaning.OK, call, answer);
  }

  /** Revisions, offsets and lengths do not repeat. */
  private boolean counts(Call call) {
    Style style = styles.get(call.f());
    boolean element = isOfElement(call.f()) && !areLarge;
    return Vocabulary.INSERTS.contains(call.f()) && !element && style != null && !style.repeats;
  }

  /** Treats replies, including echoes, as the old or new state where that is possible. */
  private Call asState(Call call, Meaning meaning, Numbers numbers) {
    Object answer = answer(call);
    boolean repeats = call.output() != null && call.output().equals(call.input());
    if (!returningState.contains(call.f()) || (answer == null && !repeats)) {
      return read(call, numbers, false);
    }
    boolean replaces =
        Vocabulary.DELETES.contains(call.f()) || Vocabulary.WRITES.contains(call.f());
    Meaning asState = replaces ? Meaning.OLD : meaning;
    if (answer instanceof Pair place
        && Objects.equals(place.getLast(), call.input())
        && asState == Meaning.OLD) {
      return Meanings.read(asState, call, place.getFirst());
    }
    return Meanings.read(asState, call, answer == null ? call.output() : answer);
  }

  /** Returns further interpretations that must also pass before the history counts as valid. */
  List<UnaryOperator<Call>> alternatives(UnaryOperator<Call> reading) {
    Set<List<String>> words = new LinkedHashSet<>();
    for (Call call : calls) {
      if (mayBeRefused(call)) {
        words.add(List.of(call.f(), shape(call)));
      }
    }
    List<UnaryOperator<Call>> all = new ArrayList<>();
    for (List<String> word : words) {
      all.add(call ->
          mayBeRefused(call) && word.equals(List.of(call.f(), shape(call)))
              ? Meanings.read(
                  Vocabulary.TAKES.contains(call.f()) ? Meaning.NO : Meaning.FAIL, call, null)
              : reading.apply(call));
    }
    if (calls.stream().anyMatch(ReplyConventions::mayBeGarbage)) {
      all.add(call ->
          mayBeGarbage(call) ? Meanings.read(Meaning.OK, call, answer(call)) : reading.apply(call));
    }
    if (!returningState.contains("add")
        && !statuses.contains("add")
        && calls.stream()
            .anyMatch(call -> call.f().equals("add") && answer(call) instanceof Long n && n > 1)) {
      // Numbers that fit no sums may be a counter's wrong replies. Other models ignore them.
      all.add(call ->
          call.f().equals("add") && answer(call) instanceof Long n
              ? Meanings.read(Meaning.NEW, call, n)
              : reading.apply(call));
    }
    return all;
  }

  /** Whether a dequeue or pop has returned a word that nobody added, and that means nothing. */
  private static boolean mayBeGarbage(Call call) {
    return Vocabulary.TAKES.contains(call.f())
        && answer(call) != null
        && ReplyKind.of(answer(call)) == ReplyKind.AMBIGUOUS;
  }

  /** Assumes that the system does not reject every call of a function. */
  private boolean mayBeRefused(Call call) {
    Object answer = answer(call);
    if (answer == null || number(call) != null || returningState.contains(call.f())) {
      return false;
    }
    Style style = styles.get(call.f());
    return style == null || style.shapes.size() > 1;
  }

  /** Whether the reply may name the lock's holder, or is the only reply to its function. */
  private boolean mayNameHolder(Call call) {
    Style style = styles.get(call.f());
    boolean alone = style != null && style.answers == 1;
    boolean locks = Vocabulary.ACQUIRES.contains(call.f());
    return answer(call) != null && number(call) == null && (alone || locks);
  }

  /** Returns lenient interpretations that must also fail before the history counts as invalid. */
  List<UnaryOperator<Call>> possible() {
    List<UnaryOperator<Call>> all = new ArrayList<>();
    boolean codes =
        styles.values().stream()
            .anyMatch(style -> style.zeroes > 0 || style.repeats || style.answers < FEW);
    for (Numbers numbers : codes ? Numbers.values() : new Numbers[] {Numbers.NOTHING}) {
      all.add(call ->
          mayBeRefused(call) || mayNameHolder(call)
              ? Meanings.read(Meaning.INFO, call, null)
              : read(call, numbers, true));
    }
    return all;
  }
}
