package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.ClientSocket;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What votes, feeds and saves mean for connections. */
final class StreamsTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  private Rack rack = Rack.stepped();
  private long firstBad = Long.MAX_VALUE;

  StreamsTest() {
    rack.hasStreams = true;
  }

  private final class Client implements ClientSocket {

    private Runnable changed = () -> {};
    private byte[] unread = {};
    private String got = "";

    Client() {
      rack.node("W").act(hosts -> changed = Objects.requireNonNull(hosts.streams()).accept(this));
    }

    /** Returns all that comes within so long, and "<reset>" for that. */
    String ask(String text, long ms) {
      got = "";
      unread = Rack.bytes(text);
      rack.node("W").act(_ -> changed.run());
      rack.run(ms);
      return got;
    }

    @Override
    public int address() {
      return rack.client.ipv4();
    }

    @Override
    public int port() {
      return 4_000;
    }

    @Override
    public int read(byte[] to) {
      int count = unread.length;
      System.arraycopy(unread, 0, to, 0, count);
      unread = new byte[0];
      return count;
    }

    @Override
    public int write(byte[] bytes, int from) {
      got += Rack.text(Arrays.copyOfRange(bytes, from, bytes.length));
      return bytes.length - from;
    }

    @Override
    public boolean isBroken() {
      return false;
    }

    @Override
    public void shutdownOutput() {
      got += "<end>";
    }

    @Override
    public void close() {
      shutdownOutput();
    }

    @Override
    public void reset() {
      got += "<reset>";
    }
  }

  @Test
  void aConnectionOutlivesAllServersAndMembers() {
    rack.started();
    Client client = new Client();
    assertThat(client.ask("add", 10)).isEqualTo("1/1");

    HOSTS.forEach(host -> rack.server(host).restart());
    List.of("S1", "S2", "S3").forEach(name -> rack.node(name).start());

    assertThat(client.ask("add", 3_000)).isEqualTo("2/2");
    assertThat(rack.ask("add")).singleElement().asString().startsWith("3 ");
    rack.assertAllInStep();
  }

  @Test
  void aConnectionIsServedIfTheFabricNamesTheNumberOfAgreeingHosts() {
    rack = new Rack("2", Programs::counter, true);
    rack.hasStreams = true;
    rack.started();

    assertThat(new Client().ask("add", 10)).isEqualTo("1/1");
  }

  @Test
  void aFatalRequestCostsOnlyItsOwnConnection() {
    rack.started();
    HOSTS.forEach(host ->
        rack.server(host).endsAt =
            text ->
                text.contains("bad")
                    && Bundle.split(Rack.bytes(text)).stream()
                        .map(Step::decode)
                        .anyMatch(step -> step != null && isFirstBad(step)));
    Client other = new Client();
    assertThat(other.ask("add", 10)).isEqualTo("1/1");

    assertThat(new Client().ask("bad", 6_000)).isEqualTo("<reset>");
    assertThat(other.ask("add", 10)).isEqualTo("2/2");
  }

  /** The edge's repetitions never reach the program once the connection is closed. */
  private boolean isFirstBad(Step step) {
    boolean isBad = Rack.text(step.payload()).endsWith("bad");
    firstBad = isBad ? Math.min(firstBad, step.number()) : firstBad;
    return isBad && step.number() == firstBad;
  }

  /** New clients send these texts at one moment. Returns what each client gets. */
  private List<String> askTogether(long ms, String... texts) {
    List<Client> clients = Arrays.stream(texts).map(_ -> new Client()).toList();
    rack.run(10);
    for (int i = 0; i < texts.length; i++) {
      clients.get(i).unread = Rack.bytes(texts[i]);
    }
    rack.node("W").act(_ -> clients.forEach(each -> each.changed.run()));
    rack.run(ms);
    return clients.stream().map(each -> each.got).toList();
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "2, 1"})
  void requestsShareAnEntryExceptInALogOfTheFirstRevision(int revision, int entries) {
    rack.revisionAt = _ -> revision;
    long afterOpenings = rack.started().status("h1").packets() + 3;

    assertThat(askTogether(10, "add", "add", "add")).containsExactly("1/1", "2/1", "3/1");
    assertThat(rack.status("h1").packets()).isEqualTo(afterOpenings + entries);
  }

  @Test
  void aFatalRequestDoesNotCostTheOthersInItsEntryTheirAnswers() {
    rack.started();
    HOSTS.forEach(host -> rack.server(host).endsAt = text -> text.contains("bad"));

    assertThat(askTogether(12_000, "add", "bad", "add")).containsExactly("1/1", "<reset>", "2/1");
    assertThat(rack.events(Kind.FATAL)).anyMatch(each -> each.contains("joins 3 connections"));
    assertThat(rack.node("S1").log().skipped()).isOne();

    HOSTS.forEach(host -> rack.server(host).restart());
    assertThat(new Client().ask("add", 6_000)).isEqualTo("3/1");
    rack.assertAllInStep();
  }

  @Test
  void bytesWithoutAMajorityDoNotCostTheOthersInTheirEntryTheirAnswers() {
    rack.started();
    HOSTS.forEach(host -> rack.server(host).clockwork.name = host);

    assertThat(askTogether(2_000, "add", "name", "add")).containsExactly("1/1", "<reset>", "2/1");
  }

  @Test
  void aRequestWhoseAnswersMayDifferSharesNoEntry() {
    rack.mayDiffer = Pattern.compile("name");
    rack.started();
    HOSTS.forEach(host -> rack.server(host).clockwork.name = host);

    assertThat(String.join(" ", askTogether(10, "add", "name", "add"))).matches("1/1 h. 2/1");
    assertThat(rack.events).isEmpty();
  }

  @Test
  void aServersResetReachesItsClientAfterItsBytes() {
    rack.started();

    assertThat(new Client().ask("abort", 1_000)).isEqualTo("half<reset>");
    assertThat(rack.counts).isEmpty();
    assertThat(rack.events).isEmpty();
  }

  @Test
  void aHostThatSendsOtherBytesIsOutvotedAndNamed() {
    rack.started().server("h1").clockwork.name = "other";

    assertThat(new Client().ask("name", 1_000)).isEqualTo("same");
    assertThat(rack.events(Kind.CONTRADICTED))
        .singleElement()
        .asString()
        .contains("h1", "'name' with 'other' where a majority answered 'same'");
  }

  @Test
  void bytesWithoutAMajorityResetTheirConnectionAlone() {
    rack.started();
    HOSTS.forEach(host -> rack.server(host).clockwork.name = host);
    Client other = new Client();

    assertThat(new Client().ask("name", 1_000)).isEqualTo("<reset>");
    assertThat(other.ask("add", 10)).isEqualTo("1/1");
    assertThat(rack.count(Count.CONNECTION_DISPUTED)).isOne();
    assertThat(rack.events(Kind.VARIED)).singleElement().asString().contains("h3 'h3'");
  }

  @Test
  void bytesThatMayDifferComeFromOneHostEvenIfTheyAreLostAtFirst() {
    rack.mayDiffer = Pattern.compile("name");
    rack.started();
    for (String host : HOSTS) {
      rack.server(host).clockwork.name = "of " + host.repeat(1_000 * HOSTS.indexOf(host) + 1);
      rack.server(host).loses = text -> text.contains("of h") && rack.nowNs() < 300 * Rack.MS;
    }
    Client client = new Client();

    assertThat(client.ask("name", 2_000))
        .isIn("of h1", "of " + "h2".repeat(1_001), "of " + "h3".repeat(2_001));
    assertThat(client.ask("add", 10)).isEqualTo("1/2");
    assertThat(rack.events).isEmpty();
    assertThat(client.ask("name", 2_000)).startsWith("of h");
  }

  @Test
  void bytesThatMayDifferAreNotPutTogetherFromSeveralHosts() {
    rack.mayDiffer = Pattern.compile("name");
    rack.started();
    HOSTS.forEach(host -> rack.server(host).clockwork.name = host.repeat(10_000));

    assertThat(new Client().ask("name", 1_000)).isEqualTo("<reset>");
  }

  @Test
  void aSaveThatFailsIsNotTriedAgainAtTheClientsExpense() {
    rack.logBytes = 1 << 16;
    rack.canSave = true;
    rack.saveFailure = "no room";
    rack.started();
    for (Client client = new Client(); rack.count(Count.CONNECTION_LOST) == 0; ) {
      client.ask("add", 2);
    }

    assertThat(new Client().ask("add", 60_000)).endsWith("/1");
    assertThat(rack.events(Kind.NEEDS_HELP)).anyMatch(each -> each.contains("no room"));
  }

  @Test
  void aStateIsSavedWhereOneCutHasResetAllConnections() {
    rack.logBytes = 1 << 16;
    rack.canSave = true;
    rack.started();
    Client client = new Client();
    while (rack.events(Kind.SAVED).isEmpty()) {
      client = client.ask("add", 2).contains("<reset>") ? new Client() : client;
    }
    client.ask("add", 10);
    assertThat(rack.events(Kind.SAVED)).hasSize(3);
    assertThat(rack.count(Count.CONNECTION_LOST)).isOne();

    Client later = new Client();
    assertThat(later.ask("add", 10)).endsWith("/1");
    HOSTS.forEach(host -> rack.server(host).restart());

    assertThat(later.ask("add", 3_000)).endsWith("/2");
    assertThat(HOSTS).allMatch(host -> rack.server(host).loads == 1);
    rack.assertAllInStep();
  }

  @Test
  void anIdleConnectionStaysAndAddsLittleToTheLog() {
    rack.started();
    Client client = new Client();
    assertThat(client.ask("add", 3_600_000)).isEqualTo("1/1");

    assertThat(client.ask("add", 10)).isEqualTo("2/2");
    assertThat(rack.status("h1").packets()).isBetween(700L, 800L);
  }
}
