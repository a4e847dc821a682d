package io.quorate.cli.sweep;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A curve with settings of its own.
 *
 * @param setUp its {@code --baseline}, {@code --protocol} and {@code --set}, which a prediction
 *     takes too
 * @param others its remaining options
 */
public record CurveOptions(
    String name,
    List<String> setUp,
    @Nullable String workload,
    @Nullable String faults,
    List<String> others) {

  static final CurveOptions NONE = new CurveOptions("", List.of(), null, null, List.of());

  private static final String QUOTED = "'([^']*+)'|\"([^\"]*+)\"";
  private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|" + QUOTED + ")++");
  private static final List<String> SET_UP = List.of("--baseline", "--protocol", "--set");
  private static final List<String> OF_SWEEP =
      List.of("--seed", "--duration", "--warm-up", "--interval", "--out", "--no-out", "--json");

  /**
   * Reads {@code NAME=OPTIONS}. Quotes keep a word with spaces together.
   *
   * @throws BadFile if the text has another form
   */
  public static CurveOptions parse(String text) {
    String subject = "--curve " + Printable.quoted(text);
    String[] parts = text.split("=", 2);
    if (parts.length < 2
        || parts[0].isBlank()
        || !WORD.matcher(parts[1]).replaceAll("").isBlank()) {
      throw BadFile.whole(
          subject,
          "is not of the form NAME=OPTIONS",
          "write it like 'no batches=--set paxos.batch=1', and close each quote");
    }
    List<String> words = words(parts[1]);
    List<String> setUp = new ArrayList<>();
    List<String> others = new ArrayList<>();
    String workload = null;
    String faults = null;
    while (!words.isEmpty()) {
      String word = words.removeFirst();
      if (OF_SWEEP.contains(word)) {
        throw BadFile.whole(subject, word + " is the same for all curves", "give it to the sweep");
      } else if (words.isEmpty()) {
        others.add(word);
      } else if (SET_UP.contains(word)) {
        setUp.addAll(List.of(word, words.removeFirst()));
      } else if (word.equals("--workload")) {
        workload = words.removeFirst();
      } else if (word.equals("--faults")) {
        faults = words.removeFirst();
      } else {
        others.add(word);
      }
    }
    return new CurveOptions(parts[0].strip(), setUp, workload, faults, others);
  }

  /** An option and its value are always two words. */
  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    for (String quoted : WORD.matcher(text).results().map(MatchResult::group).toList()) {
      String word = quoted.replaceAll(QUOTED, "$1$2");
      words.addAll(List.of(word.split("=", word.startsWith("--") ? 2 : 1)));
    }
    return words;
  }

  /** The curve of a value of {@code --baseline} or {@code --protocol}. */
  public static CurveOptions ofBaseline(String value, String protocol) {
    return new CurveOptions(
        Variable.USUAL_BASELINES.label(value).replaceFirst("^Paxos ", protocol + " "),
        List.of(value.contains(":") ? "--protocol" : "--baseline", value),
        null,
        null,
        List.of());
  }
}
