package io.quorate.bench.command;

import io.quorate.bench.EmptyProgram;
import io.quorate.bench.Samples;
import io.quorate.bench.WholeCommand;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.Trial;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Times the README's trial of 50 runs in a new JVM, with and without the options that the starter
 * POM gives to tests. Assertions are on, as under Maven. Maven's own time is not included.
 */
public final class TrialTable {

  private TrialTable() {}

  /** The README's service, and its trial as a program. */
  public static final class Tickets implements TextService {
    private long last;

    @Override
    public String answer(String request) {
      last++;
      return Long.toString(last);
    }

    public static void main(String[] args) {
      Trial.service(Tickets::new)
          .on("wan-three")
          .runs(50)
          .requests(_ -> "next")
          .model(0L, (last, _) -> new Step<>(last + 1, Long.toString(last + 1)))
          .check();
    }
  }

  /** The argument is the number of rounds. */
  public static void main(String[] args) throws IOException {
    Path pom = Path.of(System.getProperty("quorate.root", ""), "examples/starter/pom.xml");
    Matcher line = Pattern.compile("<argLine>(.*)</argLine>").matcher(Files.readString(pom));
    if (!line.find()) {
      throw new IllegalStateException(pom + " has no argLine");
    }
    Samples samples = new Samples();
    Samples.repeat(
        args[0],
        () -> {
          measure(samples, "the starter's", List.of(line.group(1).split(" ", -1)));
          measure(samples, "Java's defaults", List.of());
        });
    samples.print(1, "options", "wall time, s", "processor time, s", "in empty Java programs");
  }

  private static void measure(Samples samples, String row, List<String> options) {
    List<String> words = new ArrayList<>(options);
    words.addAll(List.of("-ea", "-cp", classPath(), Tickets.class.getName()));
    double emptyS = EmptyProgram.wallS();
    WholeCommand.Times times = new WholeCommand(words, 0, "").timeProgram(EmptyProgram.JAVA);
    samples.add(row, times.wallS(), times.processorS(), times.wallS() / emptyS);
  }

  /** A command runs in another directory. */
  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
