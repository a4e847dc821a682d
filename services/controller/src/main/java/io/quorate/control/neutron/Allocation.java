package io.quorate.control.neutron;

import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Hands out numbers, tags and addresses in a cycle. A stored cursor marks the last one, so a search
 * passes each taken value once in a cycle, and a freed value is the last to be used again: a switch
 * that is cut off may still hold flows for it.
 */
final class Allocation {

  /** The values from first to last, both included. */
  record Span(long first, long last) {
    boolean contains(long value) {
      return value >= first && value <= last;
    }
  }

  private record CursorRecord(long last) {}

  private static final String CURSORS = "cursors/";
  private static final Span NUMBERS = new Span(1, 16_000);

  static final Attribute NUMBER =
      Attribute.readOnly(
              "quorate:number",
              ValueType.number(NUMBERS.first(), NUMBERS.last()),
              "Stands for it in flows.")
          .indexed();

  private Allocation() {}

  /** The first free value after the one that the same cursor gave last. */
  static OptionalLong next(Edit edit, String cursor, List<Span> spans, LongPredicate isTaken) {
    long last = edit.find(CursorRecord.class, CURSORS + cursor).map(CursorRecord::last).orElse(-1L);
    List<Span> sorted = spans.stream().sorted(Comparator.comparingLong(Span::first)).toList();
    List<Span> cycle = new ArrayList<>();
    sorted.forEach(span -> cycle.add(new Span(Math.max(span.first(), last + 1), span.last())));
    sorted.forEach(span -> cycle.add(new Span(span.first(), Math.min(span.last(), last))));
    for (Span span : cycle) {
      for (long value = span.first(); value <= span.last(); value++) {
        if (!isTaken.test(value)) {
          edit.put(CURSORS + cursor, new CursorRecord(value));
          return OptionalLong.of(value);
        }
      }
    }
    return OptionalLong.empty();
  }

  static void forget(Edit edit, String cursor) {
    edit.remove(CURSORS + cursor);
  }

  /** Gives a new resource its {@link #NUMBER}. */
  static void number(Edit edit, ResourceType type, ResourceChange change) {
    if (!change.isNew()) {
      return;
    }
    Index taken = type.index(NUMBER.name());
    OptionalLong number =
        next(edit, type.collection(), List.of(NUMBERS), n -> isTaken(edit, taken, "" + n));
    if (number.isEmpty()) {
      throw ApiException.conflict(
          "OverQuota", "there can be at most " + NUMBERS.last() + " " + type.collection());
    }
    change.next().put(NUMBER.name(), number.getAsLong());
  }

  static boolean isTaken(RecordSet records, Index index, String value) {
    return holder(records, index, value).isPresent();
  }

  /** The first id that an index has under a value; the others are not read. */
  static Optional<String> holder(RecordSet records, Index index, String value) {
    var ids = records.under(index.prefix(value)).values().iterator();
    return ids.hasNext() ? Optional.of(ids.next()) : Optional.empty();
  }
}
