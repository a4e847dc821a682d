package io.quorate.check.guess;

import io.quorate.check.history.Edn;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import org.jspecify.annotations.Nullable;

/** Applies this package's guesses and checks to what a parser has read, in their order. */
public final class Guesses {
  private Guesses() {}

  /**
   * Finishes the history that a parser passed to the sink: splits off keys, normalizes replies and
   * expands drains. Each step is followed by the checks that it makes possible.
   *
   * @throws MalformedHistory if the history contradicts itself or could be misread
   */
  public static History history(EventSink sink, Keying keying) {
    History declared = sink.declaredHistory(keying);
    if (declared != null) {
      return declared;
    }
    String name = sink.file();
    AnswerRules answers = sink.answers();
    History parsed = MicroOps.withWholeReads(sink.history());
    ReplyCheck.requireClearCas(parsed, answers, name);
    History keyed = MicroOps.normalizeNames(KeyedValues.split(parsed, keying, name));
    EchoCheck.requireConsistent(keyed, answers, name);
    History history = ReplyNormalizer.known(keyed, answers, name);
    EchoCheck.requireArguments(history, name);
    WrappedValues.requireNone(history, name);
    ReplyCheck.requireSameKeys(history, name);
    return DrainSteps.taken(history).withRekeyed(sink.rekeyed(history));
  }

  /** Describes how a completion contradicts its invocation, or returns null. */
  public static @Nullable String contradiction(
      Event event, @Nullable Object invokedKey, @Nullable Object input, int invokedAt) {
    Object key = KeyCandidates.keyOf(event.key());
    if (key != null && !key.equals(KeyCandidates.keyOf(invokedKey))) {
      return String.format(
          "process %s completes %s of key %s, which it invoked for key %s",
          event.process(), event.f(), Edn.print(key), Edn.print(KeyCandidates.keyOf(invokedKey)));
    }
    if (EchoCheck.contradicts(event.type(), event.f(), input, event.value())) {
      return String.format(
          "process %s completes %s of %s, which it invoked with %s; an ok must repeat the"
              + " argument or be nil",
          event.process(), event.f(), Edn.print(event.value()), Edn.print(input));
    }
    String mismatch = TransactionEcho.mismatch(event.f(), input, event.value(), event.type());
    if (mismatch != null) {
      return String.format(
          "process %s completes the %s that it invoked at event %s with %s; a completion must"
              + " repeat everything but the values read",
          event.process(), event.f(), invokedAt, mismatch);
    }
    return null;
  }
}
