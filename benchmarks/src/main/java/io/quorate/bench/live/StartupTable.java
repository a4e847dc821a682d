package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.bench.Command;
import io.quorate.bench.Samples;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures how long {@code quorate live up} takes, and the answers in a run's first seconds. */
public final class StartupTable {

  private static final int SECONDS = 5;
  private static final double NS = 1e9;

  private StartupTable() {}

  /** Arguments: the number of rounds, a fabric file. */
  public static void main(String[] args) {
    Path root = Path.of(System.getProperty("quorate.root", "."));
    String quorate = root.resolve("quorate").toString();
    var _ = Command.run(quorate + " --version"); // Builds it if need be.
    Samples table = new Samples();
    Samples.repeat(args[0], () -> table.add(args[1], round(quorate, root.resolve(args[1]))));
    table.print(1, "fabric", "live up, s", "answers in second 1", "2", "3", "4", "5");
  }

  /** First the seconds until the fabric stands, then the answers of each second. */
  private static double[] round(String quorate, Path fabric) {
    double[] figures = new double[SECONDS + 1];
    long beginNs = System.nanoTime();
    var _ = Command.run(quorate + " live up " + fabric);
    figures[0] = (System.nanoTime() - beginNs) / NS;
    try {
      Path run = Files.createTempDirectory("first-seconds").resolve("run");
      var _ =
          Command.run(
              quorate + " live run " + fabric + " --duration " + SECONDS + "s --out " + run);
      for (Path each : FileTrees.list(run).stream().filter(StartupTable::isHistory).toList()) {
        count(HistoryReader.read(each), figures);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      var _ = Command.run(quorate + " live down");
    }
    return figures;
  }

  private static boolean isHistory(Path file) {
    return file.getFileName().toString().matches("history.*\\.jsonl");
  }

  private static void count(History history, double[] figures) {
    history
        .events()
        .forEach(
            event -> {
              int second = (int) (event.timeNs() / NS);
              boolean answered = event.type() == EventType.OK || event.type() == EventType.FAIL;
              if (answered && second < SECONDS) {
                figures[second + 1]++;
              }
            });
  }
}
