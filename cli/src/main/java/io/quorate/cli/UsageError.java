package io.quorate.cli;

import io.quorate.base.file.Nearest;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes a usage error in one line, with advice. */
final class UsageError {

  private UsageError() {}

  static String line(ParameterException e) {
    CommandSpec command = e.getCommandLine().getCommandSpec();
    String what =
        e instanceof UnmatchedArgumentException unmatched
            ? unmatched(command, unmatched.getUnmatched())
            : String.valueOf(e.getMessage());
    return what + (what.endsWith("?") ? " See " : "; see ") + command.qualifiedName() + " --help";
  }

  /** Reports the first unknown option, because later words may be its value. */
  private static String unmatched(CommandSpec command, List<String> words) {
    String word =
        words.stream().filter(UsageError::isOption).findFirst().orElseGet(words::getFirst);
    if (isOption(word)) {
      String name = word.replaceFirst("=.*", "");
      return "unknown option '" + name + "'" + adviceOn(name, command);
    }
    CommandLine line = command.commandLine();
    if (!line.getSubcommands().isEmpty()) {
      List<String> verbs = List.copyOf(line.getSubcommands().keySet());
      String advice = near(word, verbs);
      return "unknown command '"
          + word
          + "'"
          + (advice.isEmpty() ? "; the commands are " + String.join(", ", verbs) : advice);
    }
    return "unexpected argument '" + word + "'";
  }

  private static String adviceOn(String option, CommandSpec command) {
    // Every letter is one edit away from every other letter.
    String near = option.length() > 2 ? near(option, command.optionsMap().keySet()) : "";
    boolean takesCommand = command.userObject() instanceof PreloadVerb;
    return near.isEmpty() && takesCommand ? "; write -- before the server's command" : near;
  }

  private static boolean isOption(String word) {
    return word.length() > 1 && word.startsWith("-");
  }

  private static String near(String word, Collection<String> known) {
    return Nearest.of(word, known).map(each -> "; did you mean " + each + "?").orElse("");
  }
}
