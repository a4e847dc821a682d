package io.quorate.check;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Guesses the initial string of each key: its first read, without the appends at the end. */
final class InitialStrings {
  /** Only appends that took effect out of their invocation order need more than one pass. */
  private static final int PASSES_MAX = 16;

  private InitialStrings() {}

  /** Returns an empty map if no string is appended before the first read of its key. */
  static Map<@Nullable Object, String> of(History history) {
    Map<@Nullable Object, Integer> firstReads = new LinkedHashMap<>();
    Map<@Nullable Object, List<String>> appends = new HashMap<>();
    for (int op = 0; op < history.size(); op++) {
      Call call = history.call(op);
      Integer read = firstReads.get(call.key());
      if (call.outcome() == Outcome.OK && (call.f().equals("get") || call.f().equals("read"))) {
        firstReads.putIfAbsent(call.key(), op);
      } else if (call.f().equals("append")
          && call.outcome() != Outcome.FAIL
          && call.input() instanceof String suffix
          && (read == null || history.invokedAt(op) < history.returnedAt(read))) {
        appends.computeIfAbsent(call.key(), _ -> new ArrayList<>()).add(suffix);
      }
    }
    Map<@Nullable Object, String> initials = new LinkedHashMap<>();
    firstReads.forEach((key, read) -> {
      if (!appends.isEmpty() && history.call(read).output() instanceof String text) {
        initials.put(key, strip(text, appends.getOrDefault(key, List.of())));
      }
    });
    return initials;
  }

  private static String strip(String text, List<String> suffixes) {
    boolean[] removed = new boolean[suffixes.size()];
    int end = text.length();
    for (int pass = 0; pass < PASSES_MAX; pass++) {
      for (int i = suffixes.size() - 1; i >= 0; i--) {
        String suffix = suffixes.get(i);
        if (!removed[i] && text.startsWith(suffix, end - suffix.length())) {
          removed[i] = true;
          end -= suffix.length();
        }
      }
    }
    return text.substring(0, end);
  }
}
