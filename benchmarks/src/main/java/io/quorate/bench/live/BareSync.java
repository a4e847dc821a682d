package io.quorate.bench.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;

/** Measures the disk alone: a small write into a preallocated file, and its {@code fdatasync}. */
final class BareSync {

  private static final int SYNCS = 500;
  private static final int RECORD_BYTES = 128;

  private BareSync() {}

  /** The time of one sync when this many logs begin theirs together, as the members' do. */
  static double medianUs(Path folder, int logs) {
    Phaser together = new Phaser(logs);
    try (ExecutorService threads = Executors.newFixedThreadPool(logs)) {
      List<CompletableFuture<long[]>> each =
          Stream.generate(() -> CompletableFuture.supplyAsync(() -> ns(folder, together), threads))
              .limit(logs)
              .toList();
      long[] ns = each.stream().flatMapToLong(log -> Arrays.stream(log.join())).sorted().toArray();
      return ns[ns.length / 2] / 1e3;
    }
  }

  private static long[] ns(Path folder, Phaser together) {
    try (FileChannel file =
        FileChannel.open(
            Files.createTempFile(folder, "sync", ""),
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      file.write(ByteBuffer.allocate(SYNCS * RECORD_BYTES));
      file.force(true);
      ByteBuffer record = ByteBuffer.allocateDirect(RECORD_BYTES);
      long[] ns = new long[SYNCS];
      for (int i = 0; i < SYNCS; i++) {
        together.arriveAndAwaitAdvance();
        long start = System.nanoTime();
        file.write(record.clear(), (long) i * RECORD_BYTES);
        file.force(false);
        ns[i] = System.nanoTime() - start;
      }
      return ns;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      together.arriveAndDeregister();
    }
  }
}
