package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.switchprogram.UserLoader;
import io.quorate.sim.explore.Explored;
import io.quorate.sim.explore.Explorer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
      "  ./quorate explore --scope snapshot",
      "  ./quorate explore --volatile --crashes 1 --reads 1",
      "  ./quorate explore --values 1 --reorderings any --duplicates 1"
    })
final class ExploreVerb implements Callable<Integer> {
  private final Console console;

  @Mixin private final ScopeOptions scope = new ScopeOptions();

  @Option(
      names = OwnCode.PROTOCOL,
      paramLabel = "PATH:CLASS",
      description =
          "Your own OrderingProtocol, with the options from --members to --crashes. Default: the"
              + " shipped replica.")
  private @Nullable String protocol;

  @Option(
      names = "--setting",
      paramLabel = "NAME=VALUE",
      description = "A setting of that protocol. May be repeated.")
  private Map<String, String> settings = Map.of();

  @Option(
      names = "--no-reductions",
      description = "Also visit the states that cannot change the verdict.")
  private boolean unreduced;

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
    Explorer explorer = explorer();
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

  private Explorer explorer() {
    try {
      if (protocol == null && !settings.isEmpty()) {
        throw BadFile.whole("--setting", "needs --protocol", "add it, or leave --setting out");
      }
      return protocol == null
          ? Explorer.ofReplicas(scope.scope())
          : Explorer.ofProtocol(
              scope.scope().ofProtocol(),
              UserLoader.protocol(UserClass.parse("protocol", protocol)),
              List.of(),
              new TreeMap<>(settings));
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "explore",
          "--" + e.getMessage(),
          protocol == null ? "choose another number" : "change the options");
    }
  }

  private static String text(Explorer.Extent extent) {
    return String.format(
        Locale.ROOT,
        "%,d states  all runs of %s steps checked  %,d MiB  %.0f s",
        extent.states(),
        extent.depth(),
        extent.bytes() >> 20,
        extent.elapsedNs() / 1e9);
  }
}
