package io.quorate.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Java program that does nothing. Its time is a unit that varies little between machines. */
public final class EmptyProgram {

  /** The {@code java} of this process. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  private static final int RUNS = 5;

  private EmptyProgram() {}

  public static void main(String[] args) {}

  /** The median time of some runs, with Java's default options. */
  public static double wallS() {
    Path classes = Path.of(System.getProperty("quorate.root", ""), "benchmarks/target/classes");
    WholeCommand command =
        new WholeCommand(
            List.of("-cp", classes.toAbsolutePath().toString(), EmptyProgram.class.getName()),
            0,
            "^$");
    return new Samples.Series(
            Stream.generate(() -> command.timeProgram(JAVA).wallS()).limit(RUNS).toList())
        .median();
  }
}
