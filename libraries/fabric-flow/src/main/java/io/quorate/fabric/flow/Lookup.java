package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One table lookup of a traced frame.
 *
 * @param matched null for a table miss
 * @param nearest of the entries that would have won, the one that differs in the fewest fields;
 *     null if there is none
 * @param actual the frame's values in those fields, in match syntax
 */
public record Lookup(int table, @Nullable Flow matched, @Nullable Flow nearest, String actual) {

  static Lookup of(
      int table, @Nullable FlowEntry winner, List<FlowEntry> entries, FlowKey key, Names names) {
    Flow matched = winner == null ? null : winner.flow();
    Flow nearest =
        entries.stream()
            .map(FlowEntry::flow)
            .filter(flow -> matched == null || flow.priority() > matched.priority())
            .filter(flow -> !differing(flow.match(), key).isEmpty())
            .min(
                Comparator.<Flow, Boolean>comparing(flow -> flow.actions().isEmpty())
                    .thenComparing(flow -> isOfOtherStage(flow.match(), key))
                    .thenComparingInt(flow -> differing(flow.match(), key).size())
                    .thenComparingInt(flow -> -matchingBits(flow.match(), key)))
            .orElse(null);
    String actual =
        nearest == null
            ? ""
            : differing(nearest.match(), key).stream()
                .filter(field -> field.prerequisite.holds(key))
                .map(field ->
                    field.matchName()
                        + "="
                        + FieldValue.text(
                            field, key.wide(field), Bits128.ones(field.bits()), names))
                .collect(Collectors.joining(","));
    return new Lookup(table, matched, nearest, actual);
  }

  /** The fields in which a frame fails a match; of fields that share bits, only the first. */
  static List<Field> differing(Match match, FlowKey key) {
    long[] wrong = new long[FlowKey.WORDS];
    Arrays.setAll(wrong, word -> wrongBits(match, key, word));
    List<Field> fields = new ArrayList<>();
    for (Field field : Field.values()) {
      long bits = field.isWide() ? -1 : field.ones() << field.shift;
      int last = field.isWide() ? field.word + 1 : field.word;
      if (field.general() == field
          && match.implies(field.prerequisite)
          && ((wrong[field.word] | wrong[last]) & bits) != 0) {
        fields.add(field);
        wrong[field.word] &= ~bits;
        wrong[last] &= ~bits;
      }
    }
    return fields;
  }

  /** No sender can change a register, so such an entry explains little. */
  private static boolean isOfOtherStage(Match match, FlowKey key) {
    return differing(match, key).stream().anyMatch(field -> field.matchName().contains("reg"));
  }

  private static int matchingBits(Match match, FlowKey key) {
    return IntStream.range(0, FlowKey.WORDS)
        .map(word -> Long.bitCount(match.masks[word] & ~wrongBits(match, key, word)))
        .sum();
  }

  private static long wrongBits(Match match, FlowKey key, int word) {
    return (match.values[word] ^ key.words[word]) & match.masks[word];
  }
}
