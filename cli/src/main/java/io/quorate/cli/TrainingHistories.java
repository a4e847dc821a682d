package io.quorate.cli;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Histories of registers and of appends, long enough for {@link CacheTraining} to learn which code
 * is hot.
 */
final class TrainingHistories {
  private static final int CLIENTS = 5;
  private static final int VALUES = 5;
  private static final int KEYS = 100;

  /** In files of over a megabyte, which have a reader of their own. */
  private static final int MANY = 8_000;

  private static final int SOME = 1_500;
  private static final int FEW = 100;
  private static final int LOGS = 12;

  private record Pending(String f, @Nullable Object key, long expected, long written) {}

  private final SplittableRandom random = new SplittableRandom(1);

  private TrainingHistories() {}

  /** Writes histories of each format. Those in Jepsen's logs are mostly not linearizable. */
  static void write(Path folder) throws IOException {
    TrainingHistories drawn = new TrainingHistories();
    History numbers = drawn.history(MANY, key -> (long) key, 0);
    HistoryWriter.writeEdn(numbers, folder.resolve("numbers.edn"));
    HistoryWriter.writeJsonLines(numbers, folder.resolve("numbers.jsonl"));
    History texts = drawn.history(SOME, key -> "key " + key, 0);
    HistoryWriter.writeEdn(texts, folder.resolve("texts.edn"));
    HistoryWriter.writeJsonLines(texts, folder.resolve("texts.jsonl"));
    for (int log = 0; log < LOGS; log++) {
      StringBuilder edn = new StringBuilder();
      HistoryWriter.writeEdn(drawn.history(FEW, _ -> null, 0.05), edn);
      Files.writeString(
          folder.resolve(log + ".log"),
          edn.toString()
              .replaceAll(
                  "\\{:process (\\d+), :type (:\\w+), :f (:\\w+), :value ([^,}]*).*",
                  "INFO  jepsen.util - $1\t$2\t$3\t$4"));
    }
  }

  /** Writes a history in the form of Porcupine's tests, and returns its file. */
  static Path writeAppends(Path folder) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Map<Integer, String> texts = new HashMap<>();
    Map<Integer, String> completions = new HashMap<>();
    StringBuilder edn = new StringBuilder();
    String line = "{:process %s, :type :%s, :f :%s, :key \"%s\", :value %s}\n";
    for (int op = 0; op < SOME; op++) {
      int process = random.nextInt(CLIENTS);
      int key = random.nextInt(VALUES);
      String f = op % KEYS == 0 ? "put" : random.nextBoolean() ? "get" : "append";
      String text = f.equals("get") ? "" : "x " + op + " y";
      String held = f.equals("put") ? text : texts.getOrDefault(key, "") + text;
      texts.put(key, held);
      String argument = f.equals("get") ? "nil" : Edn.print(text);
      String result = f.equals("get") ? Edn.print(held) : argument;
      edn.append(completions.getOrDefault(process, ""));
      edn.append(String.format(Locale.ROOT, line, process, "invoke", f, key, argument));
      completions.put(process, String.format(Locale.ROOT, line, process, "ok", f, key, result));
    }
    completions.values().forEach(edn::append);
    return Files.writeString(folder.resolve("appends.txt"), edn);
  }

  /** With the probability {@code faults} a read is wrong, and so often an update crashes. */
  private History history(int operations, IntFunction<@Nullable Object> keys, double faults) {
    HistoryRecorder recorder = new HistoryRecorder();
    Map<@Nullable Object, Long> registers = new HashMap<>();
    Map<Integer, Pending> pending = new HashMap<>();
    while (recorder.operations() < operations) {
      int process = random.nextInt(CLIENTS);
      Pending call = pending.remove(process);
      if (call == null) {
        pending.put(process, invoke(recorder, process, keys.apply(random.nextInt(KEYS))));
        continue;
      }
      boolean isFaulty = random.nextDouble() < faults;
      Long held = registers.get(call.key);
      if (call.f.equals("read")) {
        recorder.ok(process, isFaulty ? (Object) call.expected : held, 0);
      } else if (isFaulty) {
        recorder.info(process, null, 0);
      } else if (call.f.equals("cas") && (held == null || held != call.expected)) {
        recorder.fail(process, null, 0);
      } else {
        registers.put(call.key, call.written);
        recorder.ok(process, argument(call), 0);
      }
    }
    return recorder.history();
  }

  private Pending invoke(HistoryRecorder recorder, int process, @Nullable Object key) {
    String f = List.of("read", "write", "cas").get(random.nextInt(3));
    Pending call = new Pending(f, key, random.nextLong(VALUES), random.nextLong(VALUES));
    var _ = recorder.invoke(process, f, key, argument(call), 0);
    return call;
  }

  private static @Nullable Object argument(Pending call) {
    return switch (call.f) {
      case "read" -> null;
      case "write" -> call.written;
      default -> List.of(call.expected, call.written);
    };
  }
}
