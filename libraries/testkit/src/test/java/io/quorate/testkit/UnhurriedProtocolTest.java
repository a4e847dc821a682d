package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A protocol may be slower than Paxos, and do less while there are no requests. */
final class UnhurriedProtocolTest {
  private static final long MS = 1_000_000;

  @TempDir Path runs;

  /** Member 1 orders the requests from some time on, and sends its whole log with each. */
  @SuppressWarnings("NullAway.Init") // The trial calls start first.
  private static final class Sequencer implements OrderingProtocol {
    private final long readyNs;
    private final List<byte[]> log = new ArrayList<>();
    private ProtocolNode node;

    Sequencer(long readyNs) {
      this.readyNs = readyNs;
    }

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
    }

    @Override
    public void receive(int from, byte[] frame) {
      if (from == ProtocolNode.CLIENT && node.nowNs() >= readyNs) {
        decide(frame);
        sendTheLog(2);
        sendTheLog(3);
      } else if (from != ProtocolNode.CLIENT && frame[0] == log.size()) {
        decide(Arrays.copyOfRange(frame, 1, frame.length));
      }
    }

    private void sendTheLog(int to) {
      for (int slot = 0; slot < log.size(); slot++) {
        byte[] request = log.get(slot);
        node.send(
            to, ByteBuffer.allocate(1 + request.length).put((byte) slot).put(request).array());
      }
    }

    private void decide(byte[] request) {
      node.decided(log.size(), request);
      log.add(request);
    }
  }

  private Trial withARestart(long readyNs) throws IOException {
    Path file = Files.writeString(runs.resolve("faults.yaml"), "faults: [{at: 90ms, reboot: S2}]");
    return Trial.protocol(() -> new Sequencer(readyNs))
        .requests(List.of("one"))
        .faults(file)
        .longestRun(Duration.ofMillis(100))
        .runs(1)
        .keptIn(runs)
        .shrinking(Duration.ZERO);
  }

  @Test
  void aMemberMayNeedARequestToCatchUp() throws IOException {
    assertThat(withARestart(0).check().answered()).isEqualTo(1);
  }

  @Test
  void anElectionMayTakeSeconds() throws IOException {
    assertThat(withARestart(6_000 * MS).check().answered()).isEqualTo(1);
  }

  @Test
  void butNotForEver() throws IOException {
    assertThatThrownBy(withARestart(Long.MAX_VALUE)::check)
        .hasMessageContaining("not answered after healing");
  }
}
