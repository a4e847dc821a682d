package io.quorate.bench.command;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.Samples;
import io.quorate.bench.WholeCommand;
import io.quorate.bench.check.CheckerRow;
import io.quorate.check.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Times commands as a user types them, with their default options, on the whole machine. The
 * program and its startup caches are built first, and files are in the page cache. With {@code
 * bench.beside}, another checkout runs each command too, first in every other round.
 *
 * <p>{@code keys}, {@code keys-json} and {@code keys-text} check the same 100,000 operations on
 * 1,000 keys. Registers of numbers have a reader of their own, so the last has strings as keys.
 */
public final class CommandTable {
  private static final List<String> ROWS =
      List.of("demo", "run", "soak", "small", "etcd", "register", "keys", "keys-json", "keys-text");

  private static final String RUN =
      "run fabrics/wan-three.yaml --faults faults/leader-dies.yaml --duration 5s --out runs/leader";
  private static final String SOAK = "soak fabrics/wan-three.yaml --seeds 0..200";
  private static final String HEALTHY = "invariants +all held\\s+history +linearizable";

  private final Path root = Path.of(System.getProperty("quorate.root", ""));
  private final Map<String, WholeCommand> commands = new LinkedHashMap<>();
  private final Samples ours = new Samples();
  private final Samples others = new Samples();
  private final @Nullable Path beside;
  private boolean otherIsFirst;

  private CommandTable(@Nullable String beside) {
    this.beside = beside == null ? null : Path.of(beside);
  }

  /** Arguments: the number of rounds, and "all" or the names of rows with commas between them. */
  public static void main(String[] args) throws IOException {
    CommandTable table = new CommandTable(System.getProperty("bench.beside"));
    Path folder = Files.createTempDirectory("quorate-histories");
    try {
      for (String row : args[1].equals("all") ? ROWS : List.of(args[1].split(",", -1))) {
        table.add(row, folder);
      }
      Samples.repeat(args[0], table::round);
      table.print();
    } finally {
      FileTrees.delete(folder);
    }
  }

  private void add(String row, Path folder) {
    if (row.equals("etcd") && CheckerRow.ETCD.isAbsent()) {
      System.err.println("etcd is skipped: Porcupine's logs are not in " + CheckerRow.etcdFolder());
      return;
    }
    WholeCommand command = command(row, folder);
    command.prepare(root);
    if (beside != null) {
      command.prepare(beside);
    }
    commands.put(row, command);
  }

  private static WholeCommand command(String row, Path folder) {
    return switch (row) {
      case "demo" -> new WholeCommand(List.of("demo"), 0, HEALTHY);
      case "run" -> new WholeCommand(List.of(RUN.split(" ")), 0, HEALTHY);
      case "soak" -> new WholeCommand(List.of(SOAK.split(" ")), 0, "201 fine, 0 violations");
      case "small" -> CheckerRow.C10_N1000.command(folder);
      case "etcd" -> CheckerRow.ETCD.command(folder);
      case "register" -> CheckerRow.C10_N100000.command(folder);
      case "keys" -> CheckerRow.KEYS_C30_N100000.command(folder);
      case "keys-json" -> keysInJson(folder.resolve("numbers.jsonl"), "$0");
      case "keys-text" -> keysInJson(folder.resolve("text.jsonl"), "\"key $0\"");
      default -> throw new IllegalArgumentException("there is no row " + row + " among " + ROWS);
    };
  }

  private static WholeCommand keysInJson(Path file, String key) {
    CheckerRow row = CheckerRow.KEYS_C30_N100000;
    HistoryWriter.writeJsonLines(row.histories().getFirst(), file);
    UncheckedIo.run(
        () -> Files.writeString(file, Files.readString(file).replaceAll("(?<=\"key\":)\\d+", key)));
    return row.commandOn(file);
  }

  private void round() {
    commands.forEach((row, command) -> {
      if (beside != null && otherIsFirst) {
        measure(others, row, command.time(beside));
      }
      measure(ours, row, command.time(root));
      if (beside != null && !otherIsFirst) {
        measure(others, row, command.time(beside));
      }
    });
    otherIsFirst = !otherIsFirst;
  }

  private static void measure(Samples samples, String row, WholeCommand.Times times) {
    samples.add(row, times.wallS(), times.processorS());
  }

  private void print() {
    ours.print(2, "command", "wall time, s", "processor time, s");
    if (beside == null) {
      return;
    }
    System.out.println();
    others.print(2, beside.toString(), "wall time, s", "processor time, s");
    System.out.printf("%n| ratio | wall time | processor time |%n| --- | ---: | ---: |%n");
    for (String row : ours.rows()) {
      System.out.printf("| %s | %s | %s |%n", row, ratio(row, 0), ratio(row, 1));
    }
  }

  private String ratio(String row, int column) {
    return ours.series(row, column).ratioTo(others.series(row, column));
  }
}
