package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.stream.Segment;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Under load, the datagrams of UDP clients share an entry of the log and a step. */
final class JoinedDatagramsTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  private final Rack rack = Rack.stepped();

  /** The members allow joining once datagrams have queued for their servers. */
  private void start() {
    rack.started();
    queueDatagrams();
  }

  private void queueDatagrams() {
    List.of(4_000, 4_001).forEach(port -> rack.offer(port, "time"));
    rack.run(5);
    rack.replies.clear();
    rack.routes.clear();
  }

  /** Each request comes from a port of its own, from 5000 on. */
  private void burst(List<String> requests) {
    IntStream.range(0, requests.size()).forEach(at -> rack.offer(5_000 + at, requests.get(at)));
  }

  private static List<String> echoes(int count) {
    return IntStream.range(0, count).mapToObj(each -> "echo " + each).toList();
  }

  /** Sends the requests at once, and returns how many entries they have taken. */
  private long entriesFor(List<String> requests) {
    long before = rack.entries;
    burst(requests);
    rack.run(20);
    return rack.entries - before;
  }

  @Test
  void eachClientOfAnEntryGetsItsOwnReplyInTheOrderOfTheRequests() {
    start();

    assertThat(entriesFor(echoes(12))).isEqualTo(3);
    assertThat(rack.replies).isEqualTo(echoes(12));
    assertThat(rack.routes)
        .isEqualTo(IntStream.range(5_000, 5_012).mapToObj(at -> "W c1 7000>c1:" + at).toList());
    rack.assertAllInStep();
  }

  @Test
  void anEntryHoldsAtMost32DatagramsAndFitsAFrame() {
    start();

    assertThat(entriesFor(echoes(2 + 64 + 2))).isEqualTo(2 + 3);
    assertThat(entriesFor(echoes(8).stream().map(e -> e + " ".repeat(600)).toList())).isEqualTo(5);
    assertThat(rack.replies).hasSize(68 + 8);
  }

  @Test
  void theDatagramsOfOneSocketKeepTheirOrderAndShareNoEntry() {
    start();
    burst(echoes(2));
    long before = rack.entries;
    List.of("echo a", "echo b", "echo c").forEach(each -> rack.offer(6_000, each));
    rack.run(20);

    assertThat(rack.entries - before).isEqualTo(3);
    assertThat(rack.replies).endsWith("echo a", "echo b", "echo c");
  }

  @Test
  void aLoneClientNeverWaitsEvenAfterRequestsWereLost() {
    start();
    byte[] lost = rack.frameOfClient(6_000, "time");
    for (int each = 0; each < 10; each++) {
      assertThat(rack.node("W").hosts.gathers(lost)).isFalse();
    }
  }

  @Test
  void aRequestWhoseRepliesMayDifferGoesAloneAndKeepsItsPlace() {
    rack.mayDiffer = Pattern.compile("^echo 4");
    start();

    assertThat(entriesFor(echoes(7))).isEqualTo(2 + 3);
    assertThat(rack.replies).isEqualTo(echoes(7));
  }

  @Test
  void nothingIsJoinedWithRequestIds() {
    rack.requestId = RequestId.FIRST_TWO_BYTES;
    start();

    assertThat(entriesFor(echoes(12))).isEqualTo(12);
  }

  @Test
  void nothingIsJoinedForALogOfTheFirstRevision() {
    rack.revisionAt = _ -> Revision.FIRST;
    start();

    assertThat(entriesFor(echoes(12))).isEqualTo(12);
  }

  @Test
  void nothingIsJoinedWhileTheServersAreSilent() {
    start();
    rack.run(1_000);

    assertThat(entriesFor(echoes(12))).isEqualTo(12);
  }

  @Test
  void nothingIsJoinedWithoutSkips() {
    rack.upkeep = new Upkeep(Upkeep.Storage.MEMORY, false, Upkeep.DEFAULT.stepTimeoutNs());
    start();

    assertThat(entriesFor(echoes(12))).isEqualTo(12);
  }

  @Test
  void nothingIsJoinedForAServerThatAnswersToOtherAddresses() {
    rack.started().ask("relay");
    queueDatagrams();

    assertThat(entriesFor(echoes(12))).isEqualTo(12);
  }

  @Test
  void anAnswerToAnotherAddressIsCountedAndNotGivenToTheWrongOneOfTwoClients() {
    start();
    JoinedDatagrams.Part first =
        new JoinedDatagrams.Part(rack.client.ipv4(), 1, Rack.bytes("time"));
    JoinedDatagrams.Part second =
        new JoinedDatagrams.Part(rack.fabric.host("c2").ipv4(), 2, Rack.bytes("relay"));
    byte[] entry = new JoinedDatagrams(1, Clockwork.PORT, List.of(first, second)).encode();
    rack.send(rack.client, 1, Segment.PORT, Rack.text(entry));
    rack.run(20);

    assertThat(rack.routes).containsExactly("W c1 7000>c1:1");
    assertThat(rack.count(Count.NO_RECIPIENT)).isEqualTo(HOSTS.size());
  }

  private void sendFatalBurst() {
    HOSTS.forEach(host -> rack.server(host).endsAt = text -> text.contains("add bad"));
    burst(List.of("time", "time", "add", "add bad", "add", "add"));
    rack.run(20);
  }

  @Test
  void theNeighboursOfAFatalDatagramRunOnceAlthoughEachMemberHandsTheirEntryBack() {
    rack.noteCopies = () -> 2;
    start();
    sendFatalBurst();
    rack.run(15_000);

    assertThat(rack.ask("add")).singleElement().asString().startsWith("4 ");
    assertThat(rack.events(Kind.FATAL)).anyMatch(text -> text.contains("joins 4 datagrams"));
    assertThat(rack.events(Kind.SKIPPED)).isNotEmpty().allMatch(e -> e.contains(":5003 'add bad'"));
    assertThat(rack.node("S1").log().skipped()).isEqualTo(1);

    rack.node("W").start();
    rack.server("h1").restart();
    rack.run(6_000);

    assertThat(rack.ask("add")).singleElement().asString().startsWith("5 ");
    assertThat(rack.count(Count.SKIPPED_NEIGHBOUR)).isZero();
    rack.assertAllInStep();
  }

  @Test
  void anEdgeThatHasRestartedCountsTheNeighboursInsteadOfRiskingASecondRun() {
    start();
    sendFatalBurst();
    rack.node("W").start();
    rack.run(15_000);

    assertThat(rack.ask("add")).singleElement().asString().startsWith("1 ");
    assertThat(rack.count(Count.SKIPPED_NEIGHBOUR)).isEqualTo(4);
  }
}
