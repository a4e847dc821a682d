package io.quorate.check.guess;

import static io.quorate.check.history.Meaning.FAIL;
import static io.quorate.check.history.Meaning.INFO;
import static io.quorate.check.history.Meaning.NEW;
import static io.quorate.check.history.Meaning.NO;
import static io.quorate.check.history.Meaning.OK;
import static io.quorate.check.history.Meaning.OLD;
import static io.quorate.check.history.Meaning.YES;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.Meaning;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Translates between the {@link Meaning} of a reply and the call that a model sees. */
final class Meanings {
  private Meanings() {}

  static String word(Meaning meaning) {
    return meaning.name().toLowerCase(Locale.ROOT);
  }

  static Meaning of(Call call, Call read) {
    boolean failed = read.outcome() != Outcome.OK;
    if (Functions.returnsValue(call.f())) {
      return switch (read.outcome()) {
        case FAIL -> FAIL;
        case INFO -> INFO;
        case OK -> read.output() == null ? NO : OK;
      };
    }
    return switch (read.output()) {
      case Tagged(String tag, Object _) when tag.equals(word(OLD)) -> OLD;
      case Tagged(String tag, Object _) when tag.equals(word(NEW)) -> NEW;
      case Tagged(String _, Object existed) -> Boolean.TRUE.equals(existed) ? YES : NO;
      case Boolean yes -> yes ? YES : NO;
      case null, default -> failed ? NO : read.f().equals(call.f()) ? OK : OLD;
    };
  }

  static boolean isContent(Meaning meaning) {
    return meaning == OLD || meaning == NEW;
  }

  /** Rewrites the call for the models, given that its reply has this meaning. */
  static Call read(Meaning meaning, Call call, @Nullable Object answer) {
    return switch (meaning) {
      case OK -> answered(call, Functions.returnsValue(call.f()) ? answer : null);
      case YES, NO -> conditional(call, answer, meaning == YES);
      case FAIL -> ended(call, Outcome.FAIL);
      case INFO -> ended(call, Outcome.INFO);
      case OLD, NEW ->
          call.f().equals("cas")
              ? rewriteCas(meaning, call, answer)
              : answered(call, new Tagged(word(meaning), answer));
    };
  }

  private static Call conditional(Call call, @Nullable Object answer, boolean yes) {
    if (Functions.returnsValue(call.f())) {
      return answered(call, yes ? answer : null);
    }
    if (Vocabulary.CONDITIONALS.contains(call.f())) {
      return answered(call, yes ? null : false);
    }
    if (Vocabulary.KEY_DELETES.contains(call.f())) {
      return answered(call, new Tagged("existed", yes));
    }
    if (Vocabulary.OF_ELEMENT.contains(call.f())) {
      return answered(call, yes);
    }

    return yes ? answered(call, null) : ended(call, Outcome.FAIL);
  }

  /** A cas that returns an unrelated value has only read it. */
  private static Call rewriteCas(Meaning meaning, Call call, @Nullable Object answer) {
    if (!(call.input() instanceof Pair pair)) {
      return call;
    }
    if (Objects.equals(answer, meaning == OLD ? pair.getFirst() : pair.getLast())) {
      return answered(call, null);
    }
    return Objects.equals(answer, pair.getFirst())
        ? answered(call, false)
        : new Call("read", call.key(), null, answer, Outcome.OK);
  }

  static Call ended(Call call, Outcome outcome) {
    return new Call(call.f(), call.key(), call.input(), null, outcome);
  }

  static Call answered(Call call, @Nullable Object output) {
    return new Call(call.f(), call.key(), call.input(), output, Outcome.OK);
  }
}
