package io.quorate.control.core;

import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells a store's history from another with the same revisions, as after a restore. A commit
 * rewrites its controller's record, which no other commit has alike, and which names the last such
 * record before it by a hash.
 */
final class Lineage {

  /** The first three are those of {@link ControllerRecord}. Format 1 has only these. */
  private record Stamp(
      String name, long incarnation, long revision, @Nullable Long round, @Nullable Long after) {}

  private Lineage() {}

  /** A controller's record for its next commit. Each round of an incarnation has its own number. */
  static String stamp(ControllerRecord controller, long round, RecordSet records) {
    return JsonText.write(
        new Stamp(
            controller.name(),
            controller.incarnation(),
            controller.revision(),
            round,
            hash(records)));
  }

  /** The key of the record that was rewritten last. */
  static Optional<String> lastKey(RecordSet records) {
    return records.under(ControllerRecord.PREFIX).entrySet().stream()
        .max(Comparator.comparingLong(each -> revision(each.getValue())))
        .map(Map.Entry::getKey);
  }

  /** That of a controller's record; -1 if there is none, or it is damaged. */
  static long revision(@Nullable String json) {
    return parse(json).map(Stamp::revision).orElse(-1L);
  }

  private static Optional<Stamp> parse(@Nullable String json) {
    try {
      return Optional.ofNullable(json).map(text -> RecordSet.parse(Stamp.class, text));
    } catch (IllegalArgumentException _) {
      // The mirror reports it.
      return Optional.empty();
    }
  }

  private static long hash(RecordSet records) {
    return lastKey(records).map(records::get).map(String::hashCode).orElse(0);
  }

  /** False if the commit was made on other records than these. */
  static boolean continues(Commit commit, RecordSet records) {
    return commit.writes().entrySet().stream()
        .filter(write -> write.getKey().startsWith(ControllerRecord.PREFIX))
        .flatMap(write -> parse(write.getValue()).map(Stamp::after).stream())
        .allMatch(after -> after == hash(records));
  }

  /** True if what was read cannot have followed the records that were known before. */
  static boolean contradicts(ControlStore.Contents read, RecordSet known, long revision) {
    return read.revision() < revision
        || known.under(ControllerRecord.PREFIX).entrySet().stream()
            .anyMatch(each -> {
              String now = read.values().get(each.getKey());
              return !each.getValue().equals(now)
                  && (read.revision() == revision || (now != null && revision(now) <= revision));
            });
  }
}
