package io.quorate.cli;

import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of all commands, as a page of the manual. */
final class CommandsPage {

  /** Code that is marked already, a page of the manual, or a word that needs marking as code. */
  private static final Pattern MARKED =
      Pattern.compile(
          "(`[^`]*`)|docs/([a-z-]+/([a-z-]+)\\.md)|(?<![\\w-])(?:--|\\$|[\\w'/]*\\*)[\\w'/*.-]*[\\w']");

  private final StringBuilder page = new StringBuilder();

  private CommandsPage() {}

  static String text() {
    OutputStream nowhere = OutputStream.nullOutputStream();
    return new CommandsPage().of(CommandTree.whole(Console.of(nowhere, nowhere, null)));
  }

  private String of(CommandLine root) {
    page.append("# Commands\n\nThis page is generated from `quorate COMMAND --help`.\n\n");
    page.append("| to | use |\n| --- | --- |\n");
    for (Verb.Job job : Verb.Job.values()) {
      row(
          job.heading,
          job.verbs().stream()
              .map(verb -> "[`%s`](#%1$s)".formatted(verb.word()))
              .collect(Collectors.joining(", ")));
    }
    page.append("\n| exit code | meaning |\n| --- | --- |\n");
    ExitCode.meanings().forEach((code, meaning) -> row(code.strip(), meaning));
    page.append("\nOf several codes, 2 wins over 1, and 1 over 3.");
    page.append(" Ctrl-C gives 130, and SIGTERM 143.\n");
    root.getSubcommands().values().stream().distinct().forEach(verb -> describe(verb, "##"));
    return page.toString();
  }

  private void describe(CommandLine verb, String level) {
    CommandSpec spec = verb.getCommandSpec();
    UsageMessageSpec usage = spec.usageMessage();
    page.append("\n%s `%s`\n\n".formatted(level, spec.qualifiedName().split(" ", 2)[1]));
    page.append((prose(usage.header()) + " " + prose(usage.description())).strip()).append("\n");
    if (usage.footer().length > 0) {
      page.append("\n");
      for (String example : usage.footer()) {
        page.append("    ").append(example.formatted().strip()).append("\n");
      }
    }
    List<OptionSpec> options =
        spec.options().stream()
            .filter(option -> !option.usageHelp() && !option.hidden())
            .sorted(Comparator.comparing(OptionSpec::longestName))
            .toList();
    if (!options.isEmpty() || !spec.positionalParameters().isEmpty()) {
      page.append("\n| argument | meaning |\n| --- | --- |\n");
    }
    spec.positionalParameters().forEach(each -> argument(each.paramLabel(), each));
    for (OptionSpec option : options) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      String more = option.splitRegex().isEmpty() ? "" : option.splitRegex() + "…";
      argument(option.longestName() + value + more, option);
    }
    verb.getSubcommands().values().stream().distinct().forEach(each -> describe(each, "###"));
  }

  /** A bar would end the cell, even within code. */
  private void argument(String written, ArgSpec spec) {
    row("`" + written.replace("|", "`, `") + "`", prose(spec.description()).replace("|", "\\|"));
  }

  private void row(String first, String second) {
    page.append("| %s | %s |\n".formatted(first, second));
  }

  private static String prose(String... lines) {
    return MARKED
        .matcher(String.join(" ", lines).replace("%n", " ").replace("%%", "%"))
        .replaceAll(found -> Matcher.quoteReplacement(marked(found)));
  }

  private static String marked(MatchResult found) {
    if (found.group(2) != null) {
      return "[%s](../%s)".formatted(found.group(3), found.group(2));
    }
    return found.group(1) != null ? found.group() : "`" + found.group() + "`";
  }
}
