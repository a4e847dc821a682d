package io.quorate.cli;

import java.io.PrintWriter;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;

/**
 * The picocli command tree. A call builds only the verb it needs, because reflecting on all verbs
 * takes longer than most short commands.
 */
final class CommandTree {

  private static final int HELP_COLUMNS = 100;

  /** The command name in help texts; replaced by the name that the user typed. */
  private static final String WRITTEN = "./quorate";

  private final Console console;
  private final String command;

  private CommandTree(Console console) {
    this.console = console;
    this.command = ShellText.word(console.command());
  }

  static CommandLine forCall(Console console, String... words) {
    Optional<Verb> verb =
        Stream.of(words).filter(word -> !word.startsWith("-")).findFirst().flatMap(Verb::named);
    CommandTree tree = new CommandTree(console);
    CommandLine line = tree.root();
    if (verb.isPresent() && words[0].equals(verb.get().word())) {
      line.addSubcommand(verb.get().word(), verb.get().whole(console));
    } else {
      for (Verb each : Verb.values()) {
        boolean called = verb.isPresent() && verb.get() == each;
        line.addSubcommand(
            each.word(), called ? each.whole(console) : new CommandLine(each.outline()));
      }
    }
    return tree.finished(line);
  }

  static CommandLine whole(Console console) {
    CommandTree tree = new CommandTree(console);
    CommandLine line = tree.root();
    for (Verb each : Verb.values()) {
      line.addSubcommand(each.word(), each.whole(console));
    }
    return tree.finished(line);
  }

  private CommandLine root() {
    CommandSpec[] root = new CommandSpec[1];
    Runnable nothing =
        () -> {
          throw new ParameterException(root[0].commandLine(), "no command given");
        };
    root[0] = CommandSpec.wrapWithoutInspection(nothing).name(command);
    root[0]
        .addOption(help())
        .addOption(
            OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Print version information and exit.")
                .build())
        .versionProvider(new Version());
    root[0]
        .usageMessage()
        .description(
            ("Order packets with Paxos inside a switch fabric, inject faults, and check what"
                + " clients saw."))
        .footer(
            "  ./quorate demo",
            "  ./quorate run fabrics/wan-three.yaml --seed 7 --faults random",
            "  ./quorate COMMAND --help");
    CommandLine line = new CommandLine(root[0]);
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> verbsByJob());
    return line;
  }

  private static String verbsByJob() {
    StringBuilder list = new StringBuilder();
    for (Verb.Job job : Verb.Job.values()) {
      list.append("%n%s:%n".formatted(job.heading));
      job.verbs().forEach(verb -> list.append(verb.listed()).append(System.lineSeparator()));
    }
    return list.toString();
  }

  private static OptionSpec help() {
    return OptionSpec.builder("-h", "--help")
        .usageHelp(true)
        .description("Show this help and exit.")
        .build();
  }

  private CommandLine finished(CommandLine line) {
    WordConverters.register(line);
    line.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
    line.setExpandAtFiles(false);
    line.setOut(new PrintWriter(console.out()));
    line.setUsageHelpWidth(HELP_COLUMNS);
    line.getSubcommands().values().stream().distinct().forEach(this::helped);
    describe(line.getCommandSpec());
    return line;
  }

  /** Adds the help option to a verb and its subcommands. */
  private void helped(CommandLine verb) {
    verb.getCommandSpec().addOption(help());
    describe(verb.getCommandSpec());
    verb.getSubcommands().values().stream().distinct().forEach(this::helped);
  }

  /** Every verb's help ends with the same table. */
  private void describe(CommandSpec spec) {
    UsageMessageSpec usage = spec.usageMessage();
    usage
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(ExitCode.meanings())
        .optionListHeading("%nOptions:%n")
        .parameterListHeading("%n")
        .descriptionHeading("%n")
        .footerHeading("%nExamples:%n")
        .abbreviateSynopsis(true)
        .description(asCalled(usage.description()))
        .footer(asCalled(usage.footer()));
  }

  private String[] asCalled(String... lines) {
    String called = command.replace("%", "%%");
    return Stream.of(lines).map(line -> line.replace(WRITTEN, called)).toArray(String[]::new);
  }
}
