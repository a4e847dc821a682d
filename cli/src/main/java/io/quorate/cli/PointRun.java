package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonText;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.FailedCheck;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.Sample;
import io.quorate.fabric.report.Report;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** One run of a sweep, as a call of another verb in this process. */
record PointRun(Console console, PlannedRun planned) {

  private static final String COMPLAINT = "quorate: ";
  private static final String OPTIONS = "the options of --curve or after --";

  /** Refuses what the run would refuse, and runs nothing. */
  void check(String... output) {
    OutputStream nowhere = OutputStream.nullOutputStream();
    String[] arguments = arguments(output);
    CommandLine line = CommandTree.forCall(console.into(nowhere, nowhere), arguments);
    try {
      List<CommandLine> parsed = line.parseArgs(arguments).asCommandLineList();
      if (parsed.stream()
          .anyMatch(each -> each.isUsageHelpRequested() || each.isVersionHelpRequested())) {
        throw BadFile.whole(OPTIONS, "--help and --version make no run", "leave them out");
      }
      Checkable verb = parsed.getLast().getCommand();
      verb.check();
    } catch (ParameterException e) {
      throw BadFile.whole(OPTIONS, UsageError.line(e), "the sweep sets the seed and the output");
    }
  }

  /** Runs it; {@code output} has the options that name its run directory. */
  Sample execute(String... output) {
    ByteArrayOutputStream err =
        new ByteArrayOutputStream() {
          // After Ctrl-C no sample is made, so the run itself must say how its cleanup went.
          @Override
          public synchronized void write(byte[] bytes, int from, int length) {
            super.write(bytes, from, length);
            if (ShutdownWork.hasBegun()) {
              console.err().print(new String(bytes, from, length, StandardCharsets.UTF_8));
            }
          }
        };
    Console quiet = console.into(OutputStream.nullOutputStream(), err);
    Sample.Verdict verdict = verdict(Main.run(quiet, arguments(output)));
    String json =
        quiet.out().latest() instanceof Report report ? FailedCheck.addedTo(report).json() : "";
    if (verdict == Sample.Verdict.FINE && json.isBlank()) {
      quiet.complain("the command has made no run; check " + OPTIONS);
      verdict = Sample.Verdict.ERROR;
    }
    List<String> said = err.toString(StandardCharsets.UTF_8).lines().toList();
    if (verdict == Sample.Verdict.BUG) {
      said.forEach(console.err()::println);
    }
    List<String> remarks =
        said.stream()
            .filter(each -> each.startsWith(json.isBlank() ? COMPLAINT : COMPLAINT + "warning"))
            .map(each -> each.substring(COMPLAINT.length()))
            .toList();
    return new Sample(
        planned.point(),
        planned.driver(),
        planned.seed(),
        verdict,
        json.isBlank() ? Sample.NO_SUMMARY : JsonText.object(json),
        command(),
        remarks);
  }

  private String[] arguments(String... output) {
    return Stream.of(planned.words(), List.of("--json"), List.of(output))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  String command() {
    return (planned.driver() == Driver.SIMULATOR ? "" : "sudo ")
        + Stream.concat(Stream.of(console.command()), planned.words().stream())
            .map(ShellText::word)
            .collect(Collectors.joining(" "));
  }

  private static Sample.Verdict verdict(int exitCode) {
    return Stream.of(Sample.Verdict.values())
        .filter(each -> exitCode(each) == exitCode)
        .findFirst()
        .orElse(Sample.Verdict.BUG);
  }

  static int exitCode(Sample.Verdict verdict) {
    return switch (verdict) {
      case FINE -> ExitCode.FINE;
      case UNKNOWN -> ExitCode.UNKNOWN;
      case ERROR -> ExitCode.BAD_INPUT;
      case VIOLATION -> ExitCode.VIOLATION;
      case BUG -> ExitCode.BROKEN;
    };
  }
}
