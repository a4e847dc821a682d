package io.quorate.bench.check;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.WholeCommand;
import io.quorate.bench.check.BusyClients.Shape;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A history, or several, whose check is timed. */
public enum CheckerRow {
  C3_N10000("cas-register, c3, n 10,000"),
  C10_N1000("cas-register, c10, n 1,000"),
  C15_N1000("cas-register, c15, n 1,000"),
  C30_N1000("cas-register, c30, n 1,000"),
  C10_N100000("cas-register, c10, n 100,000"),
  DISTINCT_STALE_C8_N10000("distinct writes, one stale read, c8, n 10,000: invalid"),
  STALE_CRASHED_C8_N500("one stale read, 3 % crashed, c8, n 500: invalid"),
  FIFO_C10_N1000("FIFO queue, distinct values, c10, n 1,000"),
  KEYS_C30_N100000("1,000 keys, c30, n 100,000"),
  ETCD("52 of Porcupine's logs of etcd");

  private static final int VALUES = 5;
  private static final int VALID_ETCD_LOGS = 11;
  private static final long SEED = 1;

  /** The first seed whose stale read is no value that another order of writes could explain. */
  private static final long SEED_OF_STALE = 2;

  private final String title;

  CheckerRow(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** How many of the histories are linearizable, if they are all there. */
  int valid() {
    return switch (this) {
      case DISTINCT_STALE_C8_N10000, STALE_CRASHED_C8_N500 -> 0;
      case ETCD -> VALID_ETCD_LOGS;
      default -> 1;
    };
  }

  /** Whether the row needs files that are not there. */
  public boolean isAbsent() {
    return this == ETCD && etcd().isEmpty();
  }

  /** What is to be judged; empty where the files are absent. */
  public List<History> histories() {
    return switch (this) {
      case C3_N10000 -> busy(new Shape(3, 10_000, VALUES));
      case C10_N1000 -> busy(new Shape(10, 1_000, VALUES));
      case C15_N1000 -> busy(new Shape(15, 1_000, VALUES));
      case C30_N1000 -> busy(new Shape(30, 1_000, VALUES));
      case C10_N100000 -> busy(new Shape(10, 100_000, VALUES));
      case DISTINCT_STALE_C8_N10000 -> busy(new Shape(8, 10_000, 0).withStaleRead());
      case STALE_CRASHED_C8_N500 ->
          List.of(
              BusyClients.history(
                  new Shape(8, 500, VALUES).withCrashes(0.03).withStaleRead(), SEED_OF_STALE));
      case FIFO_C10_N1000 -> List.of(BusyQueue.history(10, 1_000, SEED));
      case KEYS_C30_N100000 -> busy(new Shape(30, 100_000, VALUES).withKeys(1_000));
      case ETCD -> etcd();
    };
  }

  /** The model; a failed cas saw another value, as Porcupine reads it. */
  Model<?> model() {
    return this == FIFO_C10_N1000
        ? Models.named("fifo-queue")
        : Models.casRegister(initial(), Reading.PORCUPINE);
  }

  /** The call of {@code quorate check} for this row, whose history it writes into the folder. */
  public WholeCommand command(Path folder) {
    if (this == ETCD) {
      return commandOn(etcdFolder());
    }
    Path file = folder.resolve(name() + ".edn");
    HistoryWriter.writeEdn(histories().getFirst(), file);
    return commandOn(file);
  }

  /** The call for a file or directory that holds this row's histories. */
  public WholeCommand commandOn(Path histories) {
    List<String> words = new ArrayList<>(List.of("check", histories.toString()));
    words.addAll(
        switch (this) {
          case FIFO_C10_N1000 -> List.of("--model", "fifo-queue");
          case ETCD -> List.of("--reading", "porcupine");
          default -> List.of("--reading", "porcupine", "--initial", "0");
        });
    if (this == ETCD) {
      return new WholeCommand(words, 1, VALID_ETCD_LOGS + " fine, 41 wrong");
    }
    return valid() == 0
        ? new WholeCommand(words, 1, ": not linearizable")
        : new WholeCommand(words, 0, ": linearizable");
  }

  /** The peer has a model for registers only. */
  boolean isForThePeer() {
    return this != FIFO_C10_N1000;
  }

  /** What a register holds at first. */
  @Nullable Object initial() {
    return this == ETCD ? null : (Object) 0L;
  }

  private static List<History> busy(Shape shape) {
    return List.of(BusyClients.history(shape, SEED));
  }

  /** Where the even-numbered logs of Porcupine's {@code test_data/jepsen} are expected. */
  public static Path etcdFolder() {
    Path root = Path.of(System.getProperty("quorate.root", "")).toAbsolutePath();
    return root.resolve("../shared/histories/porcupine-jepsen-etcd").normalize();
  }

  private static List<History> etcd() {
    Path folder = etcdFolder();
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return UncheckedIo.get(() -> FileTrees.list(folder)).stream()
        .filter(CheckerRow::isEtcdLog)
        .sorted()
        .map(HistoryReader::read)
        .toList();
  }

  private static boolean isEtcdLog(Path file) {
    String name = file.getFileName().toString();
    return name.startsWith("etcd_") && name.endsWith(".log");
  }
}
