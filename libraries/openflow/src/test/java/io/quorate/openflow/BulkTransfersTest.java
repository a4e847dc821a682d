package io.quorate.openflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class BulkTransfersTest {

  @Test
  void aFurtherTransferWaitsUntilAnotherHasEnded() throws InterruptedException {
    BulkTransfers transfers = new BulkTransfers(1, Duration.ofDays(1));
    Thread next;
    try (var _ = transfers.await()) {
      next = Thread.ofPlatform().daemon().start(() -> transfers.await().close());
      assertThat(next.join(Duration.ofMillis(50))).isFalse();
    }
    next.join();
  }

  @Test
  void aSwitchThatHangsHoldsUpTheNextOnlyForItsTurn() {
    Duration turn = Duration.ofMillis(20);
    BulkTransfers transfers = new BulkTransfers(1, turn);
    long startNs = System.nanoTime();

    try (var _ = transfers.await();
        var _ = transfers.await()) {
      assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThanOrEqualTo(turn);
    }
  }
}
