package io.quorate.cli;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.explore.Explored;
import io.quorate.fabric.explore.Explorer;
import io.quorate.fabric.explore.SearchScope;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code quorate explore}: every run of a small scope. */
@Command(
    name = "explore",
    description = {
      "Runs the shipped replica through every order of deliveries, losses, time-outs,"
          + " crashes and restarts that the options allow. Each option limits one run of the"
          + " whole group. Messages from one member to another keep their order, except for"
          + " --reorderings. A violation is saved as a shortest run, for view and explain."
          + " Exits with 3 if time or memory runs out. See docs/test/explore.md for what this"
          + " proves."
    },
    footer = {
      "  ./quorate explore --members 3 --values 2 --losses 1 --crashes 1",
      "  ./quorate explore --values 1 --timeouts 2",
      "  ./quorate explore --values 1 --reorderings any --duplicates 1"
    })
final class ExploreVerb implements Callable<Integer> {
  private static final String COUNT = "N|any";

  private final Console console;

  @Option(names = "--members", paramLabel = "N", description = "Size of the group. Default: 3.")
  private int members = 3;

  @Option(names = "--values", paramLabel = "N", description = "Requests of clients. Default: 1.")
  private int values = 1;

  @Option(
      names = "--losses",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Lost messages. Default: 0.")
  private int losses;

  @Option(
      names = "--duplicates",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Messages that arrive twice. Default: 0.")
  private int duplicates;

  @Option(
      names = "--reorderings",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Messages that overtake others between the same two members. Default: 0.")
  private int reorderings;

  @Option(
      names = "--timeouts",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description =
          "Timers that expire: for an election, a heartbeat or a retransmission. Default: 1.")
  private int timeouts = 1;

  @Option(
      names = "--crashes",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Crashes, each with a restart from the disk. Default: 0.")
  private int crashes;

  @Option(
      names = "--no-reductions",
      description = "Also visit the states that cannot change the verdict.")
  private boolean unreduced;

  @Option(
      names = "--all-votes",
      description =
          "Send every vote to every member, as nodes do. Default: lean votes, as in switches.")
  private boolean allVotes;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Real time after which the search stops. Default: no limit.")
  private long limitNs = Long.MAX_VALUE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Where a violation is saved; a number is added if it exists. Default: runs/explored.")
  private Path out = Path.of("runs", "explored");

  @Option(names = "--json", description = "Print the report as JSON, without progress.")
  private boolean json;

  ExploreVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Explorer explorer = Explorer.ofReplicas(scope(), !allVotes);
    // The rest of the heap is for short-lived objects, and for errors of the estimate.
    long bytes = Runtime.getRuntime().maxMemory() / 6 * 5;
    try (ReportOnInterrupt _ = new ReportOnInterrupt()) {
      Budget budget =
          new Budget(limitNs, bytes, System::nanoTime, Thread.currentThread()::isInterrupted);
      Explored explored;
      try (StatusLine line = new StatusLine(console)) {
        explored =
            explorer.run(
                !unreduced, budget, json ? _ -> {} : extent -> line.offer(() -> text(extent)));
      }
      var _ = Thread.interrupted(); // An interrupted thread could write no file.
      Report report = explored.report();
      if (explored.counterexample() != null) {
        Path place = explored.save(out);
        report = report.plus(RunLines.directory(place).with("directory", place.toString()));
      }
      return console.print(report, json);
    }
  }

  private SearchScope scope() {
    try {
      return new SearchScope(members, values, losses, duplicates, reorderings, timeouts, crashes);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole("explore", "--" + e.getMessage(), "choose a number in that range");
    }
  }

  private static String text(Explorer.Extent extent) {
    return String.format(
        Locale.ROOT,
        "%,d states  all runs of %d steps checked  %,d MiB  %.0f s",
        extent.states(),
        extent.depth(),
        extent.bytes() >> 20,
        extent.elapsedNs() / 1e9);
  }

  static final class CountConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (!text.matches("any|\\d{1,9}")) {
        throw new TypeConversionException("'" + text + "' is neither a count nor any");
      }
      return text.equals("any") ? SearchScope.ANY : Integer.parseInt(text);
    }
  }
}
