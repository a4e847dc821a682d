package io.quorate.bench.check;

import io.quorate.bench.Command;
import io.quorate.bench.Samples;
import io.quorate.bench.check.ColdVerdict.Row;
import io.quorate.check.history.HistoryWriter;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the first verdict of a new JVM on a million operations. This project reads them from an
 * EDN file; the peer already has them in memory. Two more columns show what the time consists of.
 */
public final class ColdTable {
  private static final List<String> FLAGS = List.of("-Xms1g", "-Xmx4g", "-XX:+UseSerialGC");

  private ColdTable() {}

  /** Arguments: the number of rounds and, optionally, the names of rows. */
  public static void main(String[] args) throws IOException {
    int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
    List<Row> rows =
        args.length > 1
            ? Stream.of(args).skip(1).map(Row::valueOf).toList()
            : List.of(Row.values());
    Samples samples = new Samples();
    Path file = Files.createTempFile("cold", ".edn");
    file.toFile().deleteOnExit();
    for (Row row : rows) {
      HistoryWriter.writeEdn(row.history(), file);
      for (int round = 0; round < rounds; round++) {
        double ours = seconds("file", file.toString());
        double peer = seconds("peer", row.name());
        double inMemory = seconds("memory", row.name());
        samples.add(
            row.title, ours, peer, ours / peer, inMemory, seconds("lines", file.toString()));
      }
    }
    samples.print(
        2,
        "history",
        "from the file, s",
        "OpenSearch from memory, s",
        "ratio",
        "from memory, s",
        "lines only, s");
  }

  private static double seconds(String mode, String input) {
    List<String> java = Command.java(ColdVerdict.class, FLAGS);
    Process process = Command.start(Redirect.INHERIT, List.of(), java, List.of(mode, input));
    String output = Command.output(process);
    if (process.exitValue() != 0) {
      throw new IllegalStateException(mode + " " + input + " failed");
    }
    return Double.parseDouble(output.lines().toList().getLast());
  }
}
