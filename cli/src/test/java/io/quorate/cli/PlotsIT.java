package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.plot.Axis;
import io.quorate.cli.plot.Curve;
import io.quorate.cli.plot.Mark;
import io.quorate.cli.plot.Plot;
import io.quorate.cli.plot.Point;
import io.quorate.cli.plot.Range;
import io.quorate.cli.plot.Scale;
import io.quorate.cli.plot.Stroke;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program's jar can draw, and only drawing loads the plotting library. */
@Tag("real")
final class PlotsIT {
  private static final Path ROOT = Invocation.ROOT;
  private static final Path JAR = ROOT.resolve("cli/target/quorate.jar");
  private static final String[] LIBRARY = {" org.jetbrains.letsPlot.", " kotlin."};

  @TempDir private Path temp = Path.of("");

  /** Runs in a JVM of its own. */
  static final class Drawing {
    static void main() {
      Axis axis = new Axis("Members", Scale.LINEAR, List.of());
      Point point = new Point(Range.of(3), new Range(2, 1, 4), Mark.FAILED);
      Curve curve = new Curve("switches", Stroke.PREDICTED, List.of(point));
      System.out.print(new Plot("", "", axis, axis, List.of(curve)).svg());
    }
  }

  @Test
  void theJarDrawsWithoutFontsOrLogLines() throws IOException, InterruptedException {
    Invocation call = java("--limit-modules=java.base", Drawing.class.getName());

    assertThat(call.err()).isEmpty();
    assertThat(call.out()).startsWith("<svg ").contains("switches").endsWith("</svg>\n");
    assertThat(loaded()).contains(LIBRARY);
  }

  /** The training for a startup cache runs the commands that use the cache. */
  @ParameterizedTest
  @ValueSource(strings = {"check", "runs"})
  void otherCommandsLoadNothingOfTheLibrary(String cache) throws IOException, InterruptedException {
    java(
        CacheTraining.class.getName(),
        cache,
        ROOT.toString(),
        JAR.toString(),
        temp.resolve("work").toString());

    assertThat(loaded()).contains(" io.quorate.check.judge.").doesNotContain(LIBRARY);
  }

  private Invocation java(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(Invocation.BRIEF);
    command.add("-Xlog:class+load:file=classes.log");
    command.addAll(
        List.of("-cp", JAR + File.pathSeparator + ROOT.resolve("cli/target/test-classes")));
    command.addAll(List.of(words));
    Invocation call = Invocation.of(temp, command);
    assertThat(call.exitCode()).as(call.err()).isZero();
    return call;
  }

  private String loaded() throws IOException {
    return Files.readString(temp.resolve("classes.log"));
  }
}
