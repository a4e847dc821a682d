package io.quorate.hosts.votes;

import static io.quorate.hosts.Bench.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.JoinedDatagrams;
import java.util.List;
import java.util.stream.IntStream;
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

  private JoinedDatagrams entryWith(long id) {
    return new JoinedDatagrams(
        id, 7_000, List.of(new JoinedDatagrams.Part(client, 1, bytes("put"))));
  }

  private void ordersJoinedEntries(int count) {
    for (int entry = 0; entry < count; entry++) {
      gathering.permit();
      add(4_000, 7_000, "put");
      add(4_001, 7_000, "put");
      entries();
    }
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
    ordersJoinedEntries(1);

    gathering.split(entryWith(id));
    gathering.split(entryWith(id));

    assertThat(entries()).isEqualTo(1 + datagrams);
  }

  @Test
  void anEntryIsNotSplitAgainHoweverManyWereSplitSince() {
    int split = (1 << 12) + 1;
    ordersJoinedEntries(1 + split);
    IntStream.rangeClosed(1, split).forEach(entry -> gathering.split(entryWith(100 + entry)));
    edge.ordered.clear();

    gathering.split(entryWith(101));
    gathering.split(entryWith(102));
    gathering.split(entryWith(100));

    assertThat(entries()).as("the oldest is taken for split, too").isZero();
  }

  @Test
  void entriesMayComeBackInAnyOrder() {
    ordersJoinedEntries(2);

    gathering.split(entryWith(101));
    gathering.split(entryWith(100));

    assertThat(entries()).isEqualTo(4);
  }

  /** The vote of a socket that was remembered would show a long round trip. */
  @ParameterizedTest
  @CsvSource({"4096, 4000", "4097, 100"})
  void onlyTheLatestSocketsWithoutAVoteAreRemembered(int sockets, long waitMicros) {
    gathering.permit();
    IntStream.rangeClosed(1, sockets).forEach(port -> add(port, 7_001, "put"));
    edge.waits(1);
    gathering.answered(edge.socket(1));

    add(5_000, 7_000, "put");

    assertThat(gathering.dueNs()).isEqualTo(edge.nowNs() + 1_000 * waitMicros);
  }

  @Test
  void aDatagramThatFitsNoJoinedEntryIsOrderedAtOnce() {
    gathering.permit();

    add(4_000, 7_000, "x".repeat(edge.site.joinedBytesMax()));

    assertThat(edge.ordered).hasSize(1);
  }

  @Test
  void aDatagramWaitsOnlyWhileTheServersAreBusyAndLaterOnesDoNotProlongThat() {
    gathering.permit();
    add(4_000, 7_000, "put");
    add(4_001, 7_000, "put");
    gathering.pump();
    assertThat(edge.ordered).hasSize(1);

    add(4_002, 7_000, "put");
    long dueNs = gathering.dueNs();
    edge.waits(0.000_1);
    add(4_003, 7_000, "put");

    assertThat(gathering.dueNs())
        .isEqualTo(dueNs)
        .isBetween(edge.nowNs(), edge.nowNs() + 4 * Site.MS);
  }
}
