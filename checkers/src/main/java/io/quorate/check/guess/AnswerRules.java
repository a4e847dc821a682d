package io.quorate.check.guess;

import io.quorate.base.text.ShellWord;
import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Meaning;
import io.quorate.check.history.Outcome;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules of {@code --answers}, which override every guess about a reply. */
public final class AnswerRules {

  /** The meanings of specific replies to one function, and optionally of all others. */
  private record Rule(Map<String, Meaning> named, @Nullable Meaning others) {}

  /** A comma separates rules only if a meaning follows it. */
  private static final Pattern NEXT =
      Pattern.compile(",(?=\\s*(?i:ok|yes|no|fail|info|old|new)\\s*(?:[:,]|$))");

  private final Map<String, Rule> rules;

  private AnswerRules(Map<String, Rule> rules) {
    this.rules = rules;
  }

  /** Parses one rule per function. Throws {@link IllegalArgumentException} for a bad rule. */
  public static AnswerRules of(List<String> spec) {
    Map<String, Rule> rules = new LinkedHashMap<>();
    for (String each : spec) {
      int equals = each.indexOf('=');
      String f = equals < 0 ? "" : each.substring(0, equals).strip();
      if (f.isEmpty()) {
        throw new IllegalArgumentException(
            "'" + each + "' names no function; write FUNCTION=MEANING, such as increment=new");
      }
      if (rules.put(f, rule(f, each.substring(equals + 1))) != null) {
        throw new IllegalArgumentException(f + " is given twice; combine its rules into one");
      }
    }
    return new AnswerRules(rules);
  }

  /** If only success or only failure is listed, other replies to an update mean the opposite. */
  private static Rule rule(String f, String spec) {
    Map<String, Meaning> named = new HashMap<>();
    Meaning others = null;
    for (String each : NEXT.split(spec, -1)) {
      int colon = each.indexOf(':');
      Meaning meaning = meaning(colon < 0 ? each : each.substring(0, colon));
      if (colon < 0) {
        others = meaning;
      } else {
        named.put(each.substring(colon + 1).strip(), meaning);
      }
    }
    if (others == null && named.values().stream().distinct().count() == 1) {
      others =
          named.containsValue(Meaning.OK) || named.containsValue(Meaning.YES)
              ? (Functions.returnsValue(f) ? null : Meaning.NO)
              : Meaning.YES;
    }
    return new Rule(Map.copyOf(named), others);
  }

  private static Meaning meaning(String word) {
    return Stream.of(Meaning.values())
        .filter(meaning -> Meanings.word(meaning).equals(word.strip().toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'" + word + "' is not a meaning; use ok, yes, no, fail, info, old or new"));
  }

  /** Returns the {@code --answers} values that would choose between two meanings. */
  static List<String> rules(Call call, Meaning one, Meaning other) {
    if (Meanings.isContent(one) || Meanings.isContent(other)) {
      boolean replaces =
          Vocabulary.WRITES.contains(call.f()) || Vocabulary.DELETES.contains(call.f());
      Stream<Meaning> contents =
          replaces ? Stream.of(Meaning.OLD) : Stream.of(Meaning.NEW, Meaning.OLD);
      return Stream.concat(contents, Stream.of(Meaning.OK))
          .map(meaning -> call.f() + "=" + Meanings.word(meaning))
          .toList();
    }
    return Stream.of(one, other).map(meaning -> rule(call, meaning)).toList();
  }

  /** Names the specific reply, except for success words, of which a system may have many. */
  private static String rule(Call call, Meaning meaning) {
    Object answer = call.output() instanceof Ambiguous(Object unclear) ? unclear : "";
    String rule = call.f() + "=" + Meanings.word(meaning);
    if (meaning == Meaning.OK && !(answer instanceof Long) && !Functions.returnsValue(call.f())) {
      return rule;
    }

    return ShellWord.of(rule + ":" + ValueTypes.text(answer));
  }

  public Set<String> functions() {
    return rules.keySet();
  }

  /** Rejects a rule for a function that the history does not contain. */
  void requireOf(List<Call> calls, String file) {
    Set<String> there = new TreeSet<>();
    calls.forEach(call -> there.add(call.f()));
    for (String f : rules.keySet()) {
      if (!there.contains(f)) {
        throw new MalformedHistory(
            file,
            0,
            String.format(
                "has no %s, which --answers names; it has %s", f, String.join(", ", there)));
      }
    }
  }

  /** Applies the rule for {@code f}, the call's original name; returns null if none applies. */
  @Nullable Call read(Call call, String f) {
    Rule rule = rules.getOrDefault(f, rules.get(call.f()));
    if (rule == null || call.outcome() != Outcome.OK) {
      return null;
    }
    Object answer = call.output();
    Meaning meaning = rule.named().get(answer == null ? "nil" : ValueTypes.text(answer));
    ReplyKind kind = ReplyKind.of(answer);
    if (meaning == null && rule.others() != null) {
      boolean content = kind == ReplyKind.NOTHING && Meanings.isContent(rule.others());
      meaning = kind == ReplyKind.AMBIGUOUS || content ? rule.others() : null;
    }
    return meaning == null ? null : Meanings.read(meaning, call, answer);
  }
}
