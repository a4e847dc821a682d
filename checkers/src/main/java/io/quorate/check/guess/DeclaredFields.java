package io.quorate.check.guess;

import io.quorate.check.history.Declaration;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Parses the extra fields that Quorate's own runs write into a history file. The fields name the
 * model and say what each reply means, so nothing has to be guessed; see {@link Declaration}.
 */
final class DeclaredFields {

  private final String file;

  /**
   * What each reply in the history reveals about the stored data, such as a key's old value. The
   * map is indexed by the reply's position among the history's events.
   */
  private final Map<Long, Tagged> claims = new HashMap<>();

  private @Nullable String model;

  DeclaredFields(String file) {
    this.file = file;
  }

  /**
   * Reads and removes the extra fields that Quorate writes into an event of a history file: {@code
   * :quorate} and {@code :quorate-claim}. Call after Jepsen's standard fields are read.
   */
  void take(RawEvent raw) {
    raw.unknown.removeIf(field -> take(field, raw));
  }

  private boolean take(RawEvent.Unknown field, RawEvent raw) {
    if (field.name().equals(Declaration.FIELD) && field.content() instanceof Map<?, ?> heading) {
      model = modelIn(heading, raw.line);
      return true;
    }
    if (!field.name().equals(Declaration.CLAIM_FIELD)) {
      return false;
    }
    Tagged claim =
        field.content() instanceof List<?> pair && pair.size() == 2
            ? new Tagged(String.valueOf(pair.getFirst()), pair.getLast())
            : null;
    if (claim == null || !ReplyClaims.isClaim(claim)) {
      throw new MalformedHistory(
          file,
          raw.line,
          Edn.print(field.content()) + " is not a claim; see docs/test/checkers.md");
    }
    if (!(raw.index instanceof Long index) || claims.put(index, claim) != null) {
      throw new MalformedHistory(file, raw.line, "an event with a claim needs an index of its own");
    }
    return true;
  }

  private String modelIn(Map<?, ?> heading, long line) {
    Object format = TransactionEcho.part(heading, "format");
    if (!Objects.equals(format, Declaration.FORMAT)) {
      throw new MalformedHistory(
          file,
          line,
          "has the unknown format "
              + Edn.print(format)
              + "; use the version of Quorate that wrote the file");
    }
    if (model != null) {
      throw new MalformedHistory(
          file, line, "the history of a second run begins here; check each history alone");
    }
    if (!(TransactionEcho.part(heading, "model") instanceof String name)) {
      throw new MalformedHistory(file, line, "the field quorate names no model");
    }
    return name;
  }

  boolean isEmpty() {
    return model == null && claims.isEmpty();
  }

  /**
   * Completes a parsed history with the model's name and with what each reply reveals about its
   * key. An excerpt of a file may lack the first line, which names the model. The key-value model
   * is then assumed, because only key-value histories record what their replies reveal.
   */
  History finish(History parsed, Keying keying) {
    return Declaration.with(
        Objects.requireNonNullElse(model, "kv"),
        HistoryBuilder.rewriting(
            parsed, event -> claimed(keying == Keying.PLAIN ? event : keyed(event))));
  }

  /**
   * Splits a history event's value {@code [key value]} into a key and a value. In the history files
   * that Quorate writes, every pair has this meaning.
   */
  private static Event keyed(Event event) {
    return event.key() == null && event.value() instanceof List<?> pair && pair.size() == 2
        ? Declaration.withContent(event, pair.getFirst(), pair.getLast())
        : event;
  }

  private Event claimed(Event event) {
    Tagged claim = event.key() == null ? null : claims.get(event.index());
    return claim == null ? event : Declaration.withContent(event, event.key(), claim);
  }
}
