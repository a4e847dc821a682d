package io.quorate.cli;

import io.quorate.base.text.ShellWord;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Commands that are printed so that they can be pasted into a shell. */
final class ShellText {

  /** Matches the command name before a verb. */
  private static final Pattern OURS = Pattern.compile("\\bquorate(?= (live|attach|doctor|run)\\b)");

  private ShellText() {}

  /** The text as one word, quoted where it has to be. */
  static String word(String text) {
    return ShellWord.of(text);
  }

  /** Replaces the command name in a message by the name that the user typed. */
  static String asCalled(Console console, String advice) {
    return OURS.matcher(advice).replaceAll(Matcher.quoteReplacement(word(console.command())));
  }

  /** The command that runs a recorded run again. */
  static String replay(Console console, Path run) {
    return word(console.command()) + " replay " + word(run.toString());
  }
}
