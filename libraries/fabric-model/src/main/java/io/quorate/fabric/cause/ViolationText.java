package io.quorate.fabric.cause;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.observe.Violation;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the suspects out of a violation's sentence, which is all that releases up to 0.4 saved, and
 * all that an exception has. Add no pattern: a check names its subjects in its {@code Breach}.
 */
final class ViolationText {
  private static final Pattern SLOT =
      Pattern.compile("(before |below )?\\bslots?( below| was| is)?[ =](\\d{1,18})\\b");
  private static final Pattern NODES =
      Pattern.compile("\\bnodes? \\[?(\\d{1,9}(?:(?:, | and )\\d{1,9}){0,99})\\b");
  private static final Pattern REQUEST =
      Pattern.compile("([\\w-]{1,99}\\.\\d{1,9})(?::? request)? (\\d{1,9})\\b");

  private ViolationText() {}

  static Suspects suspects(@Nullable Fabric fabric, Violation violation) {
    String text = violation.what();
    Suspects suspects = Suspects.none(fabric, Suspects.groupOf(text), violation.timeNs());
    SLOT.matcher(text)
        .results()
        .limit(Suspects.NAMED_MAX)
        .forEach(found -> addSlot(found, suspects));
    addRequests(text, suspects);
    NODES
        .matcher(text)
        .results()
        .flatMap(found -> Pattern.compile("\\D+").splitAsStream(found.group(1)))
        .map(Integer::parseInt)
        .forEach(suspects::addMember);
    suspects.addNamed(fabric, List.of(text.split("[^\\w-]+")));
    return suspects;
  }

  static void addRequests(String text, Suspects suspects) {
    REQUEST
        .matcher(text)
        .results()
        .limit(Suspects.NAMED_MAX)
        .forEach(found -> suspects.addRequest(found.group(1) + " " + found.group(2)));
  }

  private static void addSlot(MatchResult found, Suspects suspects) {
    long slot = Long.parseLong(found.group(3));
    boolean isBound = found.group(1) != null || " below".equals(found.group(2));
    if (isBound && slot > 0) {
      suspects.slots().add(slot - 1);
    }
    suspects.slots().add(slot);
  }
}
