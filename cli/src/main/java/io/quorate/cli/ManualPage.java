package io.quorate.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Generates the manual page and the shell completion for {@code build/package}. Picocli's own
 * manual pages would need Asciidoctor.
 */
final class ManualPage {

  private static final String NAME = "quorate";

  private ManualPage() {}

  /**
   * Writes both.
   *
   * @param args the manual's file and the completion's
   */
  public static void main(String[] args) throws IOException {
    CommandLine line = commandLine();
    Files.writeString(Path.of(args[0]), page(line));
    Files.writeString(Path.of(args[1]), AutoComplete.bash(NAME, line));
  }

  /** Uses the name of the installed command. */
  private static CommandLine commandLine() {
    OutputStream nowhere = new ByteArrayOutputStream();
    Console console = Console.of(nowhere, nowhere, null);
    return CommandTree.whole(
        new Console(console.out(), console.err(), false, console.columns(), null, NAME));
  }

  /** In the macros of man(7). */
  static String page(CommandLine line) {
    CommandSpec root = line.getCommandSpec();
    StringBuilder page = new StringBuilder();
    page.append(".TH QUORATE 1 \"\" \"").append(new Version().getVersion()[0]).append("\"\n");
    page.append(".SH NAME\nquorate \\- Paxos inside the network, simulated, checked and live\n");
    page.append(".SH SYNOPSIS\n.B quorate\n\\fICOMMAND\\fR [\\fIOPTIONS\\fR]\n");
    page.append(".SH DESCRIPTION\n").append(lines(root.usageMessage().description()));
    page.append(".SH COMMANDS\n");
    line.getSubcommands().values().stream().distinct().forEach(verb -> describe(page, verb));
    page.append(".SH EXIT STATUS\n");
    for (Map.Entry<String, String> code : ExitCode.meanings().entrySet()) {
      item(page, code.getKey().strip(), code.getValue());
    }
    page.append(".SH ENVIRONMENT\n");
    item(page, "JAVA_HOME", "Home of Java 25 or newer, if it is not in a standard location.");
    item(page, "QUORATE_JAVA_OPTIONS", "Options for Java, like -Xmx8g.");
    item(page, "QUORATE_CLASSPATH", "Additional jars and directories for the class path.");
    page.append(".SH FILES\n");
    item(page, "runs/", "Run directories, in the current directory.");
    item(page, "~/.cache/quorate", "Startup caches and the downloaded Knossos; safe to delete.");
    page.append(".SH EXAMPLES\n").append(examples(root.usageMessage()));
    return page.toString();
  }

  private static void describe(StringBuilder page, CommandLine verb) {
    CommandSpec spec = verb.getCommandSpec();
    UsageMessageSpec usage = spec.usageMessage();
    String words =
        spec.positionalParameters().stream()
            .map(each -> " " + label(each) + (each.arity().max() > 1 ? "..." : ""))
            .collect(Collectors.joining());
    page.append(".SS ").append(text(spec.qualifiedName() + words)).append('\n');
    page.append(lines(usage.header())).append(".PP\n").append(lines(usage.description()));
    spec.positionalParameters().forEach(each -> item(page, label(each), description(each)));
    spec.options().stream()
        .filter(option -> !option.usageHelp())
        .forEach(option -> item(page, names(option), description(option)));
    if (verb.getSubcommands().isEmpty()) {
      page.append(".PP\nExamples:\n").append(examples(usage));
    }
    verb.getSubcommands().values().stream().distinct().forEach(each -> describe(page, each));
  }

  private static String names(OptionSpec option) {
    String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
    return String.join(", ", option.names()) + value;
  }

  private static String label(ArgSpec word) {
    return word.paramLabel();
  }

  private static String description(ArgSpec arg) {
    return String.join(" ", arg.description());
  }

  private static void item(StringBuilder page, String term, String description) {
    page.append(".TP\n.B ").append(text(term)).append('\n').append(lines(description));
  }

  private static String examples(UsageMessageSpec usage) {
    return ".PP\n.nf\n" + lines(usage.footer()) + ".fi\n";
  }

  private static String lines(String... lines) {
    return Stream.of(lines).map(line -> text(line) + "\n").collect(Collectors.joining());
  }

  /** Escapes backslashes, hyphens and macro lines for roff. */
  private static String text(String line) {
    String text = line.replace("%%", "%").replace("\\", "\\e").replace("-", "\\-");
    return text.startsWith(".") || text.startsWith("'") ? "\\&" + text : text;
  }
}
