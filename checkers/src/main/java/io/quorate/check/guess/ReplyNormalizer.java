package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites replies whose meaning is certain ({@link ReplyKind}) for the models, and marks the
 * others {@link Ambiguous}.
 *
 * <p>These replies to an update are understood, in any letter case:
 *
 * <ul>
 *   <li>Nothing, {@code nil}, {@code None}, {@code null}; the argument again; {@code OK}, {@code
 *       true}, {@code yes}, {@code success}, {@code done}, {@code no error}, {@code stored}, {@code
 *       created}, {@code updated}, {@code inserted}, {@code added}, {@code written}, {@code
 *       committed}, {@code applied}, {@code accepted}, {@code acknowledged}, {@code acquired},
 *       {@code granted}, {@code released}, {@code deleted}, {@code removed}: success.
 *   <li>{@code no}, {@code fail}, {@code failed}, {@code failure}, {@code busy}, {@code refused},
 *       {@code rejected}, {@code denied}, {@code conflict}, {@code aborted}, {@code not ok}, {@code
 *       not stored}, {@code not applied}: rejected.
 *   <li>To a {@code cas}, {@code acquire} or {@code release}: {@code false}, {@code mismatch},
 *       {@code unchanged}, {@code not equal}, {@code not modified}, {@code precondition failed},
 *       {@code exists}, {@code already exists}, {@code already held}, {@code already locked},
 *       {@code not found}: the condition failed: the value differed or the lock was held.
 *   <li>To a {@code cas}, {@code acquire} or {@code release}: nothing, if other calls return a
 *       success word: rejected.
 *   <li>Text with {@code timeout}, {@code timed out}, {@code deadline exceeded}, {@code no
 *       response}, {@code unknown} or {@code indeterminate} in it: indeterminate, like {@code
 *       info}.
 *   <li>In EDN, {@code #old V} or {@code #new V}; to a {@code delete}, {@code #existed true} or
 *       {@code #existed false}: the value before or after the update; whether the key was there.
 * </ul>
 *
 * <p>A map is interpreted by its {@code ok}, {@code success}, {@code succeeded}, {@code
 * acknowledged}, {@code applied}, {@code committed}, {@code result} or {@code status} entry, unless
 * it contains a count of 0. A dequeue or pop that returns {@code ""}, {@code []}, {@code {}},
 * {@code false} or -1 found the container empty, unless that value was added.
 *
 * <p>A read or dequeue may return a word that was never written. {@code None}, {@code nil}, {@code
 * not found} and {@code empty} mean that there was no value, and {@code timeout} and {@code error}
 * that the result is unknown. If the values are strings, however, such a word could also be corrupt
 * data, as could {@code error} or {@code failed} among numbers. If the verdict depends on this, it
 * is <i>unknown</i>.
 *
 * <p>Documented error messages are never values: {@code ErrNoKey}, {@code key not found}, {@code
 * context deadline exceeded}, {@code Err(...)}, and timeouts that contain {@code etcdserver:} or
 * {@code rpc error: code =}. An event's type, status and error are always trusted.
 */
final class ReplyNormalizer {

  /** The written values that could also be sentinels, which natural numbers cannot. */
  private final Set<Object> written = new HashSet<>();

  private final Set<Class<?>> kinds = new HashSet<>();

  /** The types of the scalar values that a read may return. */
  private final Set<Class<?>> shown = new HashSet<>();

  private final Set<String> agreed = new HashSet<>();

  /** The functions that return a number other than their key. */
  private final Set<String> returnOtherNumbers = new HashSet<>();

  private ReplyNormalizer(List<Call> calls) {
    for (Call call : calls) {
      boolean tries = Vocabulary.CONDITIONALS.contains(call.f());
      if (tries
          && (ReplyKind.of(call.output()) == ReplyKind.YES
              || Long.valueOf(1).equals(call.output()))) {
        agreed.add(call.f());
      }
      if (call.output() instanceof Number
          && !Functions.returnsValue(call.f())
          && call.input() == null
          && !call.output().equals(call.key())) {
        returnOtherNumbers.add(call.f());
      }
      addWritten(call.input());
      if (call.input() instanceof Collection<?> parts) {
        parts.forEach(this::addWritten);
      }
      show(call);
    }
  }

  private void show(Call call) {
    Object input = call.input();
    if (Vocabulary.WRITES.contains(call.f()) && input != null) {
      shown.add(input.getClass());
    } else if (call.f().equals("append") && call.key() != null && input instanceof String) {
      shown.add(String.class);
    } else if (call.f().equals("cas") && input instanceof Pair pair && pair.getLast() != null) {
      shown.add(pair.getLast().getClass());
    } else if (Vocabulary.READS.contains(call.f()) && call.outcome() == Outcome.OK) {
      Object value = call.output();
      if (value != null && isWord(value) && Sentinels.meant(call, value) == null) {
        shown.add(value.getClass());
      }
    }
  }

  private void addWritten(@Nullable Object value) {
    if (value != null) {
      if (!(value instanceof Long number) || number < 0) {
        written.add(value);
      }
      kinds.add(value.getClass());
    }
  }

  /** Normalizes all calls; the user's rules take precedence. */
  static History known(History history, AnswerRules rules, String file) {
    boolean inText =
        history.calls().stream()
            .filter(call -> Vocabulary.READS.contains(call.f()) && call.output() != null)
            .allMatch(call -> call.output() instanceof String);
    List<Call> asked =
        history.calls().stream().map(call -> CallNormalizer.known(call, inText)).toList();
    if (!rules.functions().isEmpty()) {
      rules.requireOf(Stream.of(history.calls(), asked).flatMap(List::stream).toList(), file);
    }
    ReplyNormalizer answers = new ReplyNormalizer(asked);
    List<Call> known = new ArrayList<>();
    for (int i = 0; i < asked.size(); i++) {
      Call read = rules.read(asked.get(i), history.calls().get(i).f());
      known.add(read == null ? answers.known(asked.get(i)) : read);
    }
    return known.equals(history.calls()) ? history : history.withCalls(known);
  }

  private Call known(Call call) {
    String f = call.f();
    Object answer = call.output();
    if (call.outcome() != Outcome.OK) {
      return call;
    }
    if (Vocabulary.READS.contains(f)) {
      return read(call, answer);
    }
    if (Vocabulary.TAKES.contains(f)) {
      return taken(call, answer);
    }
    if (f.equals("contains")) {
      return contained(call, answer);
    }
    boolean repeats = answer != null && (answer.equals(call.input()) || echoesKey(call, answer));
    boolean changes = Functions.isChange(f) || (f.equals("txn") && !(answer instanceof List));
    boolean explicit =
        answer instanceof Tagged tagged && Vocabulary.MEANING_TAGS.contains(tagged.tag());
    return repeats || explicit || !changes ? call : changed(call, answer);
  }

  /** A number may equal the key by chance, as when a cas of key 0 returns 0 for a mismatch. */
  private boolean echoesKey(Call call, Object answer) {
    return answer.equals(call.key())
        && (!(answer instanceof Number)
            || (call.input() == null && !returnOtherNumbers.contains(call.f())));
  }

  private Call read(Call call, @Nullable Object answer) {
    if (answer == null || !isWord(answer) || written.contains(answer)) {
      return call;
    }
    Call read = Sentinels.read(call, answer, shown.contains(answer.getClass()));
    return read == null ? call : read;
  }

  private static boolean isWord(Object answer) {
    return answer instanceof Keyword || (answer instanceof String text && !text.isEmpty());
  }

  private boolean isAbsent(Object word) {
    ReplyKind kind = ReplyKind.of(word);
    return !written.contains(word) && (kind == ReplyKind.NOTHING || kind == ReplyKind.ABSENT);
  }

  private Call taken(Call call, @Nullable Object answer) {
    if (answer == null || written.contains(answer)) {
      return call;
    }
    boolean word = isWord(answer);
    if (word && kinds.contains(answer.getClass())) {
      Call read = Sentinels.read(call, answer, true);
      return read == null ? call : read;
    }
    if (Vocabulary.EMPTY_TAKES.contains(answer) || isAbsent(answer)) {
      return Meanings.answered(call, null);
    }
    return word && !kinds.isEmpty()
        ? new Call(call.f(), call.key(), call.input(), new Ambiguous(answer), Outcome.FAIL)
        : call;
  }

  private static Call contained(Call call, @Nullable Object answer) {
    ReplyKind kind = answer instanceof Long many ? ReplyKind.of(many != 0) : ReplyKind.of(answer);
    return switch (kind) {
      case YES -> Meanings.answered(call, true);
      case NO, MISMATCH, ABSENT -> Meanings.answered(call, false);
      case NOTHING, INDETERMINATE, AMBIGUOUS -> call;
    };
  }

  private Call changed(Call call, @Nullable Object answer) {
    String f = call.f();
    boolean tries = Vocabulary.CONDITIONALS.contains(f);
    boolean deletes = Vocabulary.DELETES.contains(f);
    boolean tellsMore = answer instanceof Boolean && (deletes || f.equals("add"));
    return switch (ReplyKind.of(answer)) {
      case NOTHING ->
          tries && agreed.contains(f)
              ? Meanings.ended(call, Outcome.FAIL)
              : answer == null ? call : Meanings.answered(call, null);
      case YES ->
          f.equals("txn")
              ? Meanings.answered(call, null)
              : tellsMore ? Meanings.answered(call, new Ambiguous(true)) : call;
      case NO -> Meanings.ended(call, Outcome.FAIL);
      case MISMATCH, ABSENT ->
          tries
              ? Meanings.answered(call, false)
              : deletes || Vocabulary.WRITES.contains(f) || f.equals("append")
                  ? Meanings.answered(call, new Ambiguous(Objects.requireNonNull(answer)))
                  : Meanings.ended(call, Outcome.FAIL);
      case INDETERMINATE -> Meanings.ended(call, Outcome.INFO);
      case AMBIGUOUS ->
          f.equals("txn") || answer == null ? call : Meanings.answered(call, new Ambiguous(answer));
    };
  }
}
