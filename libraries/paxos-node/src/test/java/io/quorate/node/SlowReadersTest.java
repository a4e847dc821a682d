package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With real threads, a query of a view and a listener may block without holding commands up. */
@Timeout(120)
@Tag("real")
final class SlowReadersTest {

  private final CompletableFuture<Void> querying = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  private final class SlowViews extends Journal implements FrozenQueryMachine {
    @Override
    public Optional<Supplier<byte[]>> freezeQuery(byte[] question) {
      byte[] frozen = query(question);
      return Optional.of(() -> {
        querying.complete(null);
        released.join();
        return frozen;
      });
    }
  }

  @Test
  void commandsGoOnAndTheListenerSkipsToTheLatestSlot(@TempDir Path folder) throws Exception {
    try (Node node = Node.open(OpenNodes.configs(folder, 1).getFirst())) {
      Group group = node.join("stock", new SlowViews());
      List<Long> told = new CopyOnWriteArrayList<>();
      var _ =
          group.onApplied(slot -> {
            told.add(slot);
            released.join();
          });
      LoopbackCluster.await(() -> !told.isEmpty());
      group.propose(bytes("before")).get();
      CompletableFuture<byte[]> large = group.read(bytes(""));
      querying.get();
      for (int i = 0; i < 10; i++) {
        group.propose(bytes("after")).get();
      }
      long applied = group.report().get().appliedSlot();
      released.complete(null);

      assertThat(large.get()).asString().isEqualTo("before");
      LoopbackCluster.await(() -> told.contains(applied));
      assertThat(told).containsExactly(0L, applied);
    }
  }
}
