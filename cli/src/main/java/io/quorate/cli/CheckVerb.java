package io.quorate.cli;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.check.Engine;
import io.quorate.check.command.CheckResult;
import io.quorate.check.command.CheckSettings;
import io.quorate.check.knossos.Knossos;
import io.quorate.check.report.Page;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The {@code quorate check} command. */
final class CheckVerb implements Callable<Integer> {

  /** Device paths of standard output and standard error. */
  private static final List<Path> STREAMS = List.of(Path.of("/dev/stdout"), Path.of("/dev/stderr"));

  private final Console console;
  private List<Path> named = List.of();
  private final CheckOptions options = new CheckOptions();
  private boolean json;
  private boolean joins;
  private boolean knossos;
  private @Nullable Path page;
  private @Nullable String classPath;

  private CheckVerb(Console console) {
    this.console = console;
  }

  static CommandSpec command(Console console) {
    CheckVerb verb = new CheckVerb(console);
    CommandSpec spec = CommandSpec.wrapWithoutInspection(verb).name("check");
    verb.declare(spec);
    spec.usageMessage()
        .description(
            "Checks histories from Jepsen, Knossos (EDN, JSON or Jepsen's console log) and"
                + " Quorate's own runs. Each file is one history, unless --join is given."
                + " The exit code is 2 if any history is"
                + " unusable, otherwise 1 if any is invalid, otherwise 3 if any could not be"
                + " decided.")
        .footer(
            "  ./quorate check runs/wan-three-1/history.edn",
            "  ./quorate check history.edn --model cas-register --initial 0",
            "  ./quorate check histories --engine search --budget 60s --json",
            "  ./quorate check histories/register-stale.edn --html stale.html");
    return spec;
  }

  private void declare(CommandSpec spec) {
    options.declare(spec);
    spec.addPositional(
            DeclaredOptions.words(
                "HISTORY",
                Path.class,
                "History files, directories of histories or runs, or - for standard input.",
                given -> named = given))
        .addOption(
            DeclaredOptions.flag(
                "--json", "Print one line of JSON for each history.", given -> json = given))
        .addOption(
            DeclaredOptions.flag(
                "--join",
                "Check all files as one history, such as a log for each client. Their times must"
                    + " come from one clock.",
                given -> joins = given))
        .addOption(
            DeclaredOptions.flag(
                KnossosOption.NAME, KnossosOption.DESCRIPTION, given -> knossos = given))
        .addOption(
            DeclaredOptions.value(
                "--html",
                "FILE",
                Path.class,
                "Also write an HTML timeline; for a single history only.",
                given -> page = given))
        .addOption(
            DeclaredOptions.value(
                TrialClasses.OPTION,
                "PATH",
                String.class,
                TrialClasses.DESCRIPTION,
                given -> classPath = given));
  }

  @Override
  public Integer call() {
    CheckSettings settings = options.settings();
    FileCheck check = new FileCheck(settings, classPath);
    if (knossos) {
      requireSecondEngine(settings);
    }
    if (classPath != null && settings.model() != null) {
      throw BadFile.whole(
          TrialClasses.OPTION, "takes the model from the trial", "leave out --model");
    }
    List<Path> found = HistoryFiles.of(named, console.home());
    List<Path> logs = joins ? logs(found) : List.of();
    List<Path> files = joins ? List.of(nameOfJoined(logs)) : found;
    requireOne(files);
    requireHarmless(found);
    if (files.size() > 1) {
      check.survey(files);
    }
    CheckReport report = new CheckReport(console.out(), json, files);
    int worst = ExitCode.FINE;
    try (CheckProgress progress = new CheckProgress(console, json ? 0 : files.size())) {
      for (Path file : files) {
        progress.begin(file);
        long beganNs = System.nanoTime();
        CheckResult result = joins ? check.ofJoined(file, logs, knossos) : check.of(file, knossos);
        long elapsedNs = System.nanoTime() - beganNs;
        progress.end();
        if (result.isUnusable()) {
          console.complain(result.explanation());
        }
        writePage(file, result);
        report.add(file, result, elapsedNs);
        worst = ExitCode.worse(worst, CheckReport.exitCode(result));
      }
    }
    report.end();
    return worst;
  }

  private static List<Path> logs(List<Path> files) {
    return files.stream()
        .map(each -> each.equals(HistoryFiles.STANDARD_INPUT) ? Path.of("/dev/stdin") : each)
        .distinct()
        .toList();
  }

  private static Path nameOfJoined(List<Path> logs) {
    int more = logs.size() - 1;
    return more == 0 ? logs.getFirst() : Path.of(logs.getFirst() + " and " + more + " more");
  }

  private static void requireSecondEngine(CheckSettings settings) {
    if (settings.engine() == Engine.KNOSSOS) {
      throw BadFile.whole(
          KnossosOption.NAME, "compares Knossos with another engine", "leave out --engine");
    }
    Knossos.load();
  }

  private void requireOne(List<Path> files) {
    if (page != null && files.size() > 1) {
      throw BadFile.whole(
          "--html " + page,
          "a page shows one history, but there are " + files.size(),
          "check them one at a time");
    }
  }

  /** Prevents the report from overwriting the history, a directory or a device. */
  private void requireHarmless(List<Path> files) {
    if (page == null || !Files.exists(page)) {
      return;
    }
    String what = null;
    if (files.stream().anyMatch(file -> isSame(page, file))) {
      what = "is the history itself";
    } else if (!Files.isRegularFile(page)) {
      what = Files.isDirectory(page) ? "is a directory" : "is not a regular file";
    } else if (STREAMS.stream().anyMatch(stream -> isSame(page, stream))) {
      what = "is where standard output or standard error goes";
    }
    if (what != null) {
      throw BadFile.whole("--html " + page, what, "name another file");
    }
    ResultFile.requireReplaceable("--html", page, "a page of Quorate", Page::isStart);
  }

  private static boolean isSame(Path file, Path other) {
    return UncheckedIo.get(() -> Files.exists(other) && Files.isSameFile(file, other));
  }

  private void writePage(Path file, CheckResult result) {
    if (page != null) {
      try {
        result.page().write(page, file.toString());
      } catch (UncheckedIOException e) {
        throw BadFile.whole(
            "--html " + page,
            "cannot be written: " + reason(e),
            "name a file in a writable directory");
      }
    }
  }

  private static String reason(UncheckedIOException e) {
    String reason =
        e.getCause() instanceof FileSystemException cause
            ? cause.getReason()
            : String.valueOf(e.getCause()).replaceFirst("^[\\w.]+: ", "");
    return String.valueOf(reason);
  }
}
