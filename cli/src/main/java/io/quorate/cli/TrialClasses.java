package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.switchprogram.UserLoader;
import io.quorate.testkit.origin.TestCall;
import io.quorate.testkit.origin.TrialCode;
import io.quorate.testkit.origin.TrialOrigin;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --class-path} option, which gives a saved run its code back, or other code. */
final class TrialClasses {

  static final String OPTION = "--class-path";
  static final String DESCRIPTION =
      "Jars and directories, separated by colons, in place of the classes that the run has saved."
          + " For a trial's run: the test and its classes; Quorate runs the test until it reaches the trial.";

  /** A trial's directory is named after its class, method and seed. */
  private static final Pattern SAVED =
      Pattern.compile("(?:([\\w$]+\\.[\\w$]+)|.*?)-(-?\\d{1,19})(?:-shrunk.*)?");

  @Option(names = OPTION, paramLabel = "PATH", description = DESCRIPTION)
  private @Nullable String classPath;

  private final Console console;

  TrialClasses(Console console) {
    this.console = console;
  }

  /** Gives a saved fabric the class path, and says whose code will run. */
  Fabric withClasses(Fabric saved) {
    List<String> given = classPath == null ? List.of() : List.of(classPath.split(":", 0));
    Fabric fabric =
        given.isEmpty() ? saved : saved.withClasses(each -> each.on(Path.of(""), given));
    for (UserClass each : fabric.classes()) {
      String path = each.path().stream().map(Path::toString).collect(Collectors.joining(":"));
      console.complain(Printable.line("running the code of " + each.name() + " from " + path));
    }
    return fabric;
  }

  /** Reads a simulated run of any kind; throws {@link BadFile} if it cannot be repeated here. */
  RunDirectory.Recorded read(Path run) {
    if (classPath != null && (isOfTrial(run) || !RunDirectory.namesClasses(run))) {
      return code(run, classPath).read(run);
    }
    if (isOfTrial(run)) {
      throw BadFile.whole(
          run.toString(),
          "is a trial's run, which needs the test's classes",
          "pass %s target/test-classes:target/classes, or run %s"
              .formatted(OPTION, origin(run).command()));
    }
    return RunDirectory.read(run, null, this::withClasses);
  }

  /** Calls the test that saved the run. What it prints goes to standard error. */
  static TrialCode code(Path run, String classPath) {
    TrialOrigin origin = origin(run);
    ClassLoader classes =
        UserLoader.loader(
            OPTION + " " + classPath, Stream.of(classPath.split(":", 0)).map(Path::of).toList());
    PrintStream out = System.out;
    System.setOut(System.err);
    try {
      return TestCall.code(origin, classes);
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
