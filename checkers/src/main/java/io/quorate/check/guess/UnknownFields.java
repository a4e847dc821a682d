package io.quorate.check.guess;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tracks unrecognised event fields, in case one of them holds a missing key or value. */
final class UnknownFields {

  private static final int KEYS_MAX = 1000;

  private record Missing(long line, String f) {}

  private static final class Usage {
    final boolean isMetadata;
    final boolean isNoKey;
    @Nullable Missing value;
    @Nullable Missing key;
    boolean besideValue;
    boolean besideKey;

    final Set<Object> contents = new HashSet<>();

    long invocations;

    boolean isOther;

    Usage(String name) {
      this.isMetadata = Spelling.isNeverValue(name);
      this.isNoKey = Spelling.isNeverKey(name);
    }

    /** A key is present in every invocation and takes several, usually recurring, values. */
    boolean mayBeKey(long ofAll) {
      boolean two = contents.size() == 2 && contents.stream().noneMatch(Long.class::isInstance);
      boolean recur = contents.size() > 1 && contents.size() < invocations;
      return !isOther && invocations == ofAll && (two || recur);
    }
  }

  private final Map<String, Usage> byName = new LinkedHashMap<>();

  boolean isEmpty() {
    return byName.isEmpty();
  }

  /** Records the unknown fields of an invocation, a completion, or a record that is both. */
  void take(RawEvent raw, String f, boolean invokes, boolean returns) {
    for (RawEvent.Unknown field : raw.unknown) {
      if (field.content() != null) {
        Usage usage = byName.computeIfAbsent(field.name(), Usage::new);
        if (!usage.isMetadata) {
          look(usage, raw, f, invokes, returns);
        }
        if (invokes) {
          count(usage, field.content());
        }
      }
    }
  }

  private static void look(Usage usage, RawEvent raw, String f, boolean invokes, boolean returns) {
    Missing missing = new Missing(raw.line, f);
    if (lacksValue(raw, f, invokes, returns)) {
      usage.value = usage.value == null ? missing : usage.value;
    } else {
      usage.besideValue |= raw.value != null || (invokes && !takesValue(f));
    }
    usage.besideKey |= raw.key != null;
    if (invokes) {
      usage.key = usage.key == null && raw.key == null ? missing : usage.key;
    }
  }

  private static void count(Usage usage, Object content) {
    boolean name =
        content instanceof Long
            || content instanceof Keyword
            || (content instanceof String text && !text.contains(" "));
    usage.isOther |= !name || usage.contents.size() > KEYS_MAX;
    usage.invocations++;
    if (!usage.isOther) {
      usage.contents.add(content);
    }
  }

  /** Returns the invocation's key, wrapped with any other candidates. */
  @Nullable Object keyOf(RawEvent raw) {
    Map<String, Object> labels = new TreeMap<>();
    for (RawEvent.Unknown field : raw.unknown) {
      Usage usage = byName.get(field.name());
      Object content = field.content();
      if (content != null && usage != null && !usage.isOther && !usage.isNoKey) {
        labels.put(field.name(), content);
      }
    }
    return labels.isEmpty() ? raw.key : new KeyCandidates(raw.key, labels);
  }

  /** Returns the fields that may be the key or, if calls have keys, their namespace. */
  List<String> candidateKeys(History history) {
    boolean hasKeys = history.calls().stream().anyMatch(call -> call.key() != null);
    return byName.entrySet().stream()
        .filter(each -> !each.getValue().isNoKey && each.getValue().mayBeKey(history.size()))
        .map(Map.Entry::getKey)
        .filter(name -> !hasKeys || Spelling.isNamespace(name))
        .toList();
  }

  static boolean takesValue(String f) {
    return Vocabulary.WRITES.contains(f)
        || Vocabulary.INSERTS.contains(f)
        || f.equals("cas")
        || f.equals("txn")
        || Vocabulary.ELEMENT_LOOKUPS.contains(f);
  }

  private static boolean lacksValue(RawEvent raw, String f, boolean invokes, boolean returns) {
    boolean none = raw.value == null && raw.argument == null && raw.answer == null;
    boolean silent = !raw.has(EventField.VALUE) && !raw.has(EventField.CONTENT);
    boolean returnsValue = Vocabulary.READS.contains(f) || Vocabulary.TAKES.contains(f);
    return none && ((invokes && takesValue(f)) || (returns && returnsValue && silent));
  }

  void requireNone(History history, String file) {
    if (isEmpty()) {
      return;
    }
    boolean hasKeys = history.calls().stream().anyMatch(call -> call.key() != null);
    for (Map.Entry<String, Usage> each : byName.entrySet()) {
      Usage usage = each.getValue();
      if (usage.value != null && !usage.besideValue) {
        throw malformed(file, usage.value, "value", each.getKey());
      }
      if (usage.key != null && hasKeys && !usage.besideKey) {
        throw malformed(file, usage.key, "key", each.getKey());
      }
    }
  }

  private static MalformedHistory malformed(
      String file, Missing missing, String what, String name) {
    return new MalformedHistory(
        file,
        missing.line(),
        String.format(
            "%s has no %s, but an unknown field %s; if that is it, pass --field %s, and otherwise"
                + " --field %s",
            missing.f(),
            what,
            Edn.print(name),
            FieldRules.rule(name, what),
            FieldRules.rule(name, "none")));
  }
}
