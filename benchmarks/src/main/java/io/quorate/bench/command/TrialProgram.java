package io.quorate.bench.command;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.EmptyProgram;
import io.quorate.bench.WholeCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Starts trials in a new JVM, as a project does that uses one checkout: with its jar and its
 * example Raft, the options of its starter POM, and assertions. Maven's own time is left out.
 */
record TrialProgram(List<String> options, String classPath) {

  /** Builds the checkout's jar, and compiles its examples into the folder. */
  static TrialProgram of(Path checkout, Path folder) {
    var _ = new WholeCommand(List.of("--version"), 0, "quorate").time(checkout);
    Path root = checkout.toAbsolutePath();
    String jar = root.resolve("cli/target/quorate.jar").toString();
    Path sources = root.resolve("examples/src/main/java");
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-nowarn",
                "-cp",
                jar,
                "-sourcepath",
                sources.toString(),
                "-d",
                folder.toString(),
                sources.resolve("com/example/SeatsModel.java").toString(),
                sources.resolve("com/example/raft/Raft.java").toString());
    if (code != 0) {
      throw new IllegalStateException("the examples of " + checkout + " do not compile");
    }
    String pom = UncheckedIo.get(() -> Files.readString(root.resolve("examples/starter/pom.xml")));
    String line =
        Pattern.compile("<argLine>(.*)</argLine>")
            .matcher(pom)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    String trials =
        Path.of(System.getProperty("quorate.root", ""), "benchmarks/target/classes")
            .toAbsolutePath()
            .toString();
    return new TrialProgram(
        List.of(line.split(" ", -1)),
        String.join(File.pathSeparator, jar, folder.toString(), trials));
  }

  /** {@code expected} is a regular expression that must be found in the output. */
  WholeCommand.Times run(Class<?> main, String expected, String... arguments) {
    List<String> words = new ArrayList<>(options);
    words.addAll(List.of("-ea", "-cp", classPath, main.getName()));
    words.addAll(List.of(arguments));
    return new WholeCommand(words, 0, expected).timeProgram(EmptyProgram.JAVA);
  }
}
