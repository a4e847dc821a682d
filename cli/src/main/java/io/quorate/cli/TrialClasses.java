package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.server.ServiceSource;
import io.quorate.testkit.origin.TestCall;
import io.quorate.testkit.origin.TrialOrigin;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --class-path} option, which gives a trial's saved run its code back. */
final class TrialClasses {

  static final String OPTION = "--class-path";
  static final String DESCRIPTION =
      "For a trial's run: the jars and directories with the test and its classes,"
          + " separated by colons. Quorate runs the test until it reaches the trial.";

  /** A trial's directory is named after its class, method and seed. */
  private static final Pattern SAVED =
      Pattern.compile("(?:([\\w$]+\\.[\\w$]+)|.*?)-(-?\\d{1,19})(?:-shrunk.*)?");

  @Option(names = OPTION, paramLabel = "PATH", description = DESCRIPTION)
  private @Nullable String classPath;

  /** Reads a simulated run of any kind; throws {@link BadFile} if it cannot be repeated here. */
  RunDirectory.Recorded read(Path run) {
    if (classPath != null) {
      return RunDirectory.read(run, application(run, classPath));
    }
    if (isOfTrial(run)) {
      throw BadFile.whole(
          run.toString(),
          "is a trial's run, which needs the test's classes",
          "pass %s target/test-classes:target/classes, or run %s"
              .formatted(OPTION, origin(run).command()));
    }
    return RunDirectory.read(run);
  }

  /** Calls the test that saved the run. What it prints goes to standard error. */
  static Application application(Path run, String classPath) {
    TrialOrigin origin = origin(run);
    ClassLoader classes = ServiceSource.loader(OPTION + " " + classPath, classPath);
    PrintStream out = System.out;
    System.setOut(System.err);
    try {
      return TestCall.application(origin, classes);
    } finally {
      System.setOut(out);
    }
  }

  /** Lets a run that was made from a trial's run name that trial, too. */
  static void copyOrigin(Path from, Path to) {
    TrialOrigin origin = TrialOrigin.of(from);
    if (origin != null) {
      origin.writeInto(to);
    }
  }

  /** The option as the user gave it, to be appended to a command. */
  String asArguments() {
    return classPath == null ? "" : " " + OPTION + " " + ShellText.word(classPath);
  }

  private static boolean isOfTrial(Path run) {
    Path scenario = run.resolve("scenario.yaml");
    return Files.exists(scenario)
        ? TextFile.read(scenario).text().contains("\nservice: of a program")
        : Files.exists(run.resolve(TraceVerb.TEXT_TIMELINE));
  }

  private static TrialOrigin origin(Path run) {
    TrialOrigin origin = TrialOrigin.of(run);
    if (origin != null) {
      return origin;
    }
    if (!isOfTrial(run)) {
      throw BadFile.whole(
          run.toString(),
          "is not a trial's run",
          "name one that a trial saved, or leave out " + OPTION);
    }
    Matcher name = SAVED.matcher(String.valueOf(run.toAbsolutePath().normalize().getFileName()));
    String advice = "run the test again";
    if (name.matches()) {
      // The method in the name may only build the trial, so the whole class is selected.
      String test = name.group(1);
      advice =
          test == null
              ? "run the test with -Dquorate.seed=" + name.group(2)
              : "run " + TrialOrigin.command(test.replaceFirst("\\..*", ""), name.group(2));
    }
    throw BadFile.whole(run.toString(), "is a trial's run that does not name its test", advice);
  }
}
