package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.check.report.Page;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.cause.Cause;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.view.RunPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate view}: the page of a run. */
@Command(
    name = "view",
    description = {
      "Writes view.html into the run directory and opens it in $BROWSER or the desktop's browser."
          + " For a fabric file NAME.yaml, it draws the network into NAME.html. The page is one file that needs no server or network; see docs/test/view.md."
    },
    footer = {
      "  ./quorate view runs/wan-three-1",
      "  ./quorate view runs/wan-three-1 --out storm.html"
    })
final class ViewVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "The run directory, or a fabric file.")
  private Path run = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Write the page to this file, and do not open it.")
  private @Nullable Path out;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "If the run is too long for one page, keep the messages from this time on."
              + " Default: the messages before the failure, or else the first messages.")
  private long fromNs = RunPage.ANYWHERE;

  ViewVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    boolean isFabric = Files.isRegularFile(run) && !Files.exists(run.resolveSibling("summary.txt"));
    Path beside = Path.of(run.toString().replaceFirst("\\.\\w+$", "") + ".html");
    Path page = out != null ? out : isFabric ? beside : run.resolve(RunPage.NAME);
    if (out != null || isFabric) {
      ResultFile.requireReplaceable("--out", page, "a page of Quorate", Page::isStart);
    }
    try {
      if (isFabric) {
        RunPage.write(
            FabricFile.parse(new ProjectFiles(null).foundFabric(run.toString()).text()), page);
      } else {
        SavedRun saved = ExplainedRuns.open(run);
        RunPage.write(saved, Cause.of(saved), page, fromNs, RunPage.EVENTS_MAX);
      }
    } catch (UncheckedIOException e) {
      throw BadFile.whole(
          page.toString(),
          "cannot be written: " + FileErrors.of(page, Objects.requireNonNull(e.getCause())),
          "name another file with --out");
    }
    boolean opened = out != null || open(page.toAbsolutePath());
    console.out().print("wrote " + page + (opened ? "" : "; open it in a browser") + "\n");
    return ExitCode.FINE;
  }

  /** Starts a browser without waiting for it; returns false if there is none to start. */
  private static boolean open(Path page) {
    String opener = opener(System.getenv(), System.getProperty("os.name", ""));
    if (opener == null) {
      return false;
    }
    try {
      new ProcessBuilder(List.of(opener, page.toString()))
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start();
      return true;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  static @Nullable String opener(Map<String, String> environment, String system) {
    String browser = environment.getOrDefault("BROWSER", "");
    if (!browser.isBlank()) {
      return browser;
    }
    if (system.startsWith("Mac")) {
      return "open";
    }
    boolean desktop =
        environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
    return desktop ? "xdg-open" : null;
  }
}
