package io.quorate.fabric.cause;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Fabric;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run's {@link Cause} as at most 40 lines of printable text. */
public final class CauseText {
  private static final int LINE_CHARS_MAX = 600;

  private final SavedRun run;
  private final @Nullable Cause cause;

  private CauseText(SavedRun run) {
    this.run = run;
    this.cause = Cause.of(run);
  }

  /**
   * Explains a run directory.
   *
   * @throws io.quorate.fabric.file.BadFile if it is not a run directory, or a file is damaged
   */
  public static CauseText of(Path directory) {
    return new CauseText(SavedRun.open(directory));
  }

  /** The run's verdict and its cause, as {@code docs/explain.md} describes them. */
  public String json() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put("outcome", cause == null ? run.outcome() : "violation");
    document.put("cause", cause == null ? null : fields(cause));
    return JsonText.write(document);
  }

  private static Map<String, Object> fields(Cause cause) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("rule", cause.rule());
    fields.put("time-ns", cause.timeNs());
    fields.put("slot", cause.slot());
    fields.put("key", cause.key());
    fields.put("history", cause.history());
    fields.put("operations", cause.operations());
    fields.put("events", cause.events());
    fields.put("story", cause.story().stream().map(CauseText::fields).toList());
    return fields;
  }

  private static Map<String, Object> fields(Cause.Sentence sentence) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("time-ns", sentence.timeNs());
    fields.put("text", sentence.text());
    fields.put("events", sentence.events());
    return fields;
  }

  /** The whole text, which for a failed run ends with the rule that broke. */
  public List<String> lines() {
    if (cause == null) {
      return withoutCause();
    }
    List<String> lines = new ArrayList<>();
    lines.add("The run failed at " + seconds(cause.timeNs()) + "." + legend(cause));
    if (!run.hasTimeline()) {
      lines.add("It has no timeline, so the members' steps are not known.");
    }
    lines.add("");
    lines.addAll(ending(Cause.SENTENCES_MAX));
    return lines.stream().map(CauseText::printable).toList();
  }

  /** The story's last sentences and the rule; nothing if the run did not fail. */
  public List<String> ending(int sentences) {
    if (cause == null) {
      return List.of();
    }
    List<Cause.Sentence> story = cause.story();
    List<String> lines = new ArrayList<>();
    for (Cause.Sentence each : story.subList(Math.max(0, story.size() - sentences), story.size())) {
      lines.add(seconds(each.timeNs()) + "  " + each.text());
    }
    lines.add("Broken rule: " + cause.rule());
    return lines.stream().map(CauseText::printable).toList();
  }

  private String legend(Cause failure) {
    if (!failure.history().isEmpty()) {
      return " These operations matter, in the longest order that the model accepts; times are"
          + " those of the requests.";
    }
    Fabric fabric = run.fabric();
    List<String> members =
        fabric == null ? List.of() : Suspects.of(fabric, run.violations().getFirst()).members();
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

  private static String seconds(long timeNs) {
    return String.format(Locale.ROOT, "%.6f s", timeNs / 1e9);
  }

  private static String printable(String line) {
    String text = Printable.visible(line);
    return text.length() <= LINE_CHARS_MAX ? text : text.substring(0, LINE_CHARS_MAX) + "...";
  }
}
