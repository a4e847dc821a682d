package io.quorate.bench.check;

import io.quorate.base.disk.FileTrees;
import io.quorate.bench.EmptyProgram;
import io.quorate.bench.Samples;
import io.quorate.bench.WholeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Times {@code quorate check} and the original Porcupine as whole commands, on the whole machine.
 * Porcupine gives up after 5 s. Only Quorate explains a violation.
 *
 * <p>The peer is {@code benchmarks/peers/porcupine.go}, which {@code benchmarks/run} builds with a
 * checkout of Porcupine. That checkout also has the histories that are not generated.
 */
public final class PorcupineTable {
  private static final int ETCD_LAST = 102;

  /**
   * @param summary what the peer must print; a history that is too hard may end with "unknown"
   */
  private record Row(WholeCommand ours, Path histories, String summary) {}

  private final Path root = Path.of(System.getProperty("quorate.root", ""));
  private final Path peer = root.resolve("benchmarks/target/porcupine");
  private final Map<String, Row> rows = new LinkedHashMap<>();
  private final Samples samples = new Samples();
  private final Path folder;

  private PorcupineTable(Path folder) {
    this.folder = folder;
  }

  /** Arguments: the number of rounds, and a checkout of Porcupine. */
  public static void main(String[] args) throws IOException {
    PorcupineTable table = new PorcupineTable(Files.createTempDirectory("quorate-histories"));
    try {
      table.addRows(Path.of(args[1], "test_data"));
      Samples.repeat(args[0], table::round);
      table.samples.print(
          1, "history", "`quorate check`, ms", "Porcupine, ms", "ratio", "in empty Java programs");
    } finally {
      FileTrees.delete(table.folder);
    }
  }

  private void addRows(Path shipped) throws IOException {
    add("`c10-ok`", shipped.resolve("kv/c10-ok.txt"), true);
    add("`c50-ok`", shipped.resolve("kv/c50-ok.txt"), true);
    add("`c50-bad`", shipped.resolve("kv/c50-bad.txt"), false);
    add("50 clients, 10 keys", written(BusyAppenders.history(50, 10, false)), true);
    add("the same with a wrong read", written(BusyAppenders.history(50, 10, true)), false);
    add("40 clients, 2 keys", written(BusyAppenders.history(40, 2, false)), true);
    Path logs = Files.createDirectory(folder.resolve("etcd"));
    for (int number = 0; number <= ETCD_LAST; number += 2) {
      String name = String.format(Locale.ROOT, "etcd_%03d.log", number);
      Files.copy(shipped.resolve("jepsen").resolve(name), logs.resolve(name));
    }
    rows.put(
        "52 logs of etcd", new Row(CheckerRow.ETCD.commandOn(logs), logs, "11 ok, 41 illegal"));
    rows.values().forEach(row -> row.ours().prepare(root));
  }

  private Path written(String history) throws IOException {
    return Files.writeString(folder.resolve(rows.size() + ".edn"), history);
  }

  private void add(String title, Path file, boolean isValid) {
    List<String> words = List.of("check", file.toString(), "--initial", "\"\"");
    WholeCommand ours =
        new WholeCommand(words, isValid ? 0 : 1, isValid ? ": linearizable" : ": not linearizable");
    rows.put(title, new Row(ours, file, (isValid ? "1 ok" : "1 illegal") + "|1 unknown"));
  }

  private void round() {
    rows.forEach((title, row) -> {
      double emptyS = EmptyProgram.wallS();
      double oursS = row.ours().time(root).wallS();
      double peerS =
          new WholeCommand(List.of(row.histories().toString()), 0, row.summary())
              .timeProgram(peer)
              .wallS();
      samples.add(title, 1_000 * oursS, 1_000 * peerS, oursS / peerS, oursS / emptyS);
    });
  }
}
