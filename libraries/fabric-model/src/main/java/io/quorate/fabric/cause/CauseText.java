package io.quorate.fabric.cause;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run's {@link Cause} as at most 40 sentences of printable text. */
public final class CauseText {
  private static final int LINE_CHARS_MAX = 800;
  private static final int LINES_MAX = 40;
  private static final String INDENT = "    ";

  private final SavedRun run;
  private final @Nullable Cause cause;

  /** Takes the result of {@link Cause#of}, for a caller that also needs it for the run's page. */
  public CauseText(SavedRun run, @Nullable Cause cause) {
    this.run = run;
    this.cause = cause;
  }

  /**
   * Explains a run directory.
   *
   * @throws io.quorate.base.file.BadFile if it is not a run directory, or a file is damaged
   */
  public static CauseText of(Path directory) {
    return of(SavedRun.open(directory));
  }

  /** As {@link #of(Path)}, for a run that is already open. */
  public static CauseText of(SavedRun run) {
    return new CauseText(run, Cause.of(run));
  }

  /** The run's verdict and its cause, as {@code docs/test/explain.md} describes them. */
  public String json() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put("outcome", cause == null ? run.outcome() : "violation");
    document.put("cause", cause == null ? null : fields(cause));
    return JsonText.write(document);
  }

  private Map<String, @Nullable Object> fields(Cause cause) {
    NeededFaults needed = run.neededFaults();
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("summary", cause.summary());
    fields.put("needed-faults", needed == null ? null : needed.fields());
    fields.put("rule", cause.rule());
    fields.put("time-ns", cause.timeNs());
    fields.put("slot", cause.slot());
    fields.put("key", cause.key());
    fields.put("history", cause.history());
    fields.put("operations", cause.operations());
    fields.put("events", cause.events());
    fields.put("key-steps", cause.keySteps().stream().map(CauseText::sentence).toList());
    fields.put("story", cause.story().stream().map(CauseText::sentence).toList());
    return fields;
  }

  private static Map<String, Object> sentence(Cause.Sentence sentence) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("time-ns", sentence.timeNs());
    fields.put("text", sentence.text());
    fields.put("events", sentence.events());
    return fields;
  }

  /** The summary with the key steps or, if there are none, with the story. */
  public List<String> lines() {
    return cause == null || cause.keySteps().isEmpty() ? story() : opening();
  }

  /** The summary, and the story with a line for each routine exchange. */
  public List<String> story() {
    return cause == null ? withoutCause() : withStory(cause, cause.outline());
  }

  /** The summary, and the story with a line for each step. */
  public List<String> steps() {
    return cause == null ? withoutCause() : withStory(cause, cause.story());
  }

  /** A story of requests ends with the step at which the failure shows, so this leaves it out. */
  private List<String> beforeStory(Cause failure) {
    return Stream.concat(
            failure.summary().stream().limit(run.violations().isEmpty() ? 2 : 3), wrongHistory())
        .toList();
  }

  /**
   * If the run has broken an invariant and also has a history that failed its check, returns one
   * sentence that says so. Otherwise returns nothing.
   */
  private Stream<String> wrongHistory() {
    return run.histories().stream()
        .filter(each -> !run.violations().isEmpty() && each.findings().isInvalid())
        .flatMap(each -> each.findings().explanation().lines())
        .limit(1)
        .map(verdict -> "The history is " + verdict + ".");
  }

  /** Breaks sentences between words, and indents the rest. A longer word gets a line to itself. */
  public static String wrapped(List<String> sentences, int columns) {
    StringBuilder text = new StringBuilder();
    for (String sentence : sentences) {
      String rest = sentence;
      for (int end = breakAt(rest, columns); end > 0; end = breakAt(rest, columns)) {
        text.append(rest, 0, end).append('\n');
        rest = INDENT + rest.substring(end + 1);
      }
      text.append(rest).append('\n');
    }
    return text.toString();
  }

  /** The blank at which a line must end; -1 if it fits, or has none. */
  private static int breakAt(String line, int columns) {
    int last = line.lastIndexOf(' ', columns);
    return line.length() <= columns
        ? -1
        : last > INDENT.length() ? last : line.indexOf(' ', Math.max(columns, INDENT.length() + 1));
  }

  /**
   * Returns the start of the explanation of a failed run: a summary and the main events that led to
   * the failure, in at most eleven lines. Empty if the run did not fail.
   */
  private List<String> opening() {
    if (cause == null) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(cause.summary());
    wrongHistory().forEach(lines::add);
    if (!cause.keySteps().isEmpty()) {
      List<String> steps = cause.keySteps().stream().map(CauseText::line).toList();
      List<String> all = Stream.concat(lines.stream(), steps.stream()).toList();
      lines.add("Key steps" + Glossary.of(all, run.fabric()) + ":");
      lines.addAll(steps);
    }
    return lines.stream().map(CauseText::printable).toList();
  }

  /** The summary with the key steps or, if there are none, with the story's last sentences. */
  public List<String> brief(int sentences) {
    if (cause == null || !cause.keySteps().isEmpty()) {
      return opening();
    }
    return Stream.concat(beforeStory(cause).stream(), last(cause.outline(), sentences))
        .map(CauseText::printable)
        .toList();
  }

  private List<String> withStory(Cause failure, List<Cause.Sentence> story) {
    List<String> lines = new ArrayList<>(beforeStory(failure));
    if (!run.hasTimeline()) {
      lines.add("The run has no timeline, so the members' steps are not known.");
    }
    if (!story.isEmpty()) {
      lines.add("");
      lines.add("The run failed at " + Words.seconds(failure.timeNs()) + "." + legend());
      last(story, LINES_MAX - lines.size()).forEach(lines::add);
    }
    return lines.stream().map(CauseText::printable).toList();
  }

  private static Stream<String> last(List<Cause.Sentence> story, int count) {
    return story.stream().skip(Math.max(0, story.size() - count)).map(CauseText::line);
  }

  private static String line(Cause.Sentence sentence) {
    return Words.seconds(sentence.timeNs()) + "  " + sentence.text();
  }

  private String legend() {
    if (run.violations().isEmpty()) {
      return " These operations matter; times are those of the requests.";
    }
    if (run.isOfService()) {
      return " The service ran these requests in this order; times are those of the requests.";
    }
    List<String> members = Suspects.of(run).members();
    if (members.isEmpty()) {
      return "";
    }
    return IntStream.range(0, members.size())
        .mapToObj(i -> (i + 1) + " is " + members.get(i))
        .collect(
            Collectors.joining(", ", " Node ", "; a request is named by its client and number."));
  }

  private List<String> withoutCause() {
    List<String> lines = new ArrayList<>();
    lines.add(
        switch (run.outcome()) {
          case "fine" -> "The run passed, so there is nothing to explain.";
          case "violation" -> "The run failed, but its files do not say which rule broke.";
          default -> "The run has no verdict, and its files show no broken rule.";
        });
    for (SavedRun.CheckedHistory each : run.histories()) {
      String verdict = each.findings().explanation().lines().findFirst().orElse("");
      lines.add(printable(each.file() + ": " + verdict));
    }
    return lines.subList(0, Math.min(lines.size(), Cause.SENTENCES_MAX));
  }

  private static String printable(String line) {
    String text = Printable.visible(line);
    return text.length() <= LINE_CHARS_MAX ? text : text.substring(0, LINE_CHARS_MAX) + "...";
  }
}
