package io.quorate.fabric.hosts.votes;

import static io.quorate.fabric.hosts.Bench.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.Bench;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.step.JoinedDatagrams;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which datagrams share an entry. The ids of this process begin at 100. */
final class DatagramGatheringTest {

  private final Bench edge = new Bench("W", "majority", true);
  private final DatagramGathering gathering = new DatagramGathering(edge.site, 100);
  private final int client = Request.address(edge.socket(0));

  private void add(int port, int toPort, String payload) {
    gathering.add(edge.site.frameToService(client, port, toPort, bytes(payload)));
  }

  private int entries() {
    edge.waits(1);
    gathering.pump();
    return edge.ordered.size();
  }

  @ParameterizedTest
  @CsvSource({
    "true, 4001, 7000, put, 1",
    "false, 4001, 7000, put, 2",
    "true, 4000, 7000, put, 2",
    "true, 4001, 7001, put, 2",
    "true, 4001, 7000, vary, 2"
  })
  void onlyOrdinaryDatagramsOfDifferentSocketsAreJoinedAndOnlyWithPermission(
      boolean isPermitted, int port, int toPort, String payload, int entries) {
    if (isPermitted) {
      gathering.permit();
    }

    add(4_000, 7_000, "put");
    add(port, toPort, payload);

    assertThat(entries()).isEqualTo(entries);
  }

  @Test
  void aDatagramDoesNotOvertakeOneThatWaits() {
    gathering.permit();
    add(4_000, 7_000, "put");

    assertThat(gathering.wants(edge.site.frameToService(client, 4_000, 7_000, bytes("get"))))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"99, 0", "100, 1", "101, 0"})
  void onlyAnEntryOfThisProcessIsSplitAndOnlyOnce(long id, int datagrams) {
    gathering.permit();
    add(4_000, 7_000, "put");
    add(4_001, 7_000, "put");
    assertThat(entries()).isOne();
    JoinedDatagrams entry =
        new JoinedDatagrams(id, 7_000, List.of(new JoinedDatagrams.Part(client, 1, bytes("put"))));

    gathering.split(entry);
    gathering.split(entry);

    assertThat(entries()).isEqualTo(1 + datagrams);
  }
}
