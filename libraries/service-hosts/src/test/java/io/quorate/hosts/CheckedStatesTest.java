package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No state leaves a host that has not shown the majority's reply to every request. */
class CheckedStatesTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  private final Set<String> fullDisks = new TreeSet<>();
  private Rack rack = Rack.stepped();
  private int requests;

  /** A request begins with an id of two bytes, which the reply repeats. */
  private Function<String, List<String>> store(String host) {
    return request -> {
      String id = request.substring(0, 2);
      boolean isPut = request.startsWith("put", 2);
      return List.of(id + (!isPut ? "pong" : fullDisks.contains(host) ? "refused" : "stored"));
    };
  }

  private void start(boolean isStepped) {
    rack = new Rack("majority", this::store, isStepped);
    rack.logBytes = 1 << 17;
    rack.canSave = true;
    rack.hasFiles = isStepped;
    for (String host : HOSTS) {
      Server server = rack.server(host);
      server.onStart = clockwork -> clockwork.others = store(host);
      server.onStart.accept(server.clockwork);
    }
    rack.started();
    ping(3);
  }

  private void send(String request) {
    requests++;
    rack.send(
        4_000 + requests % 2,
        "" + (char) ('A' + requests / 26 % 26) + (char) ('A' + requests % 26) + request);
  }

  private void ping(int times) {
    for (int i = 0; i < times; i++) {
      send("ping " + "x".repeat(1_000));
      rack.run(10);
    }
  }

  /** In deterministic mode, the next step keeps the server from repeating its report. */
  private void losesItsReplyToAWrite(String host) {
    rack.server(host).loses = text -> text.contains("refused") || text.contains("stored");
    rack.replies.clear();
    send("put");
    send("ping");
    rack.run(5_000);
    rack.server(host).loses = _ -> false;
    assertThat(rack.replies).anyMatch(each -> each.endsWith("stored"));
  }

  private void refusesUnseen(String host) {
    fullDisks.add(host);
    losesItsReplyToAWrite(host);
    fullDisks.remove(host);
  }

  private RestartStatus restartAt(String member) {
    rack.node(member).act(hosts -> hosts.restartServers(RestartOrder.NOW));
    rack.run(5_000);
    return Objects.requireNonNull(rack.node(member).log().restart());
  }

  private List<String> archivesAt(String member) {
    return rack.node(member).files.names().stream()
        .filter(each -> each.startsWith("files"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUncheckedHostStillVotesButIsNotSaved(boolean isStepped) {
    start(isStepped);
    refusesUnseen("h1");
    ping(400);

    assertThat(rack.events(Kind.SAVED)).isNotEmpty().noneMatch(each -> each.startsWith("h1"));
    assertThat(rack.status("h1")).matches(each -> each.hasAll() && !each.checked());
    assertThat(rack.node("S1").log().unchecked())
        .singleElement()
        .asString()
        .contains("live resync h1", "live trust h1");
    assertThat(rack.node("S1").log().bytes())
        .as("the log, which the others' states keep short")
        .isLessThan(2 * rack.logBytes);
    assertThat(rack.server("h1").starts).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartOfItsSwitchDoesNotMakeAHostChecked(boolean isStepped) {
    start(isStepped);
    refusesUnseen("h1");
    rack.node("S1").start();
    ping(100);

    assertThat(rack.events(Kind.SAVED)).isNotEmpty().noneMatch(each -> each.startsWith("h1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewServerOrTheOperatorsTrustMakesAHostChecked(boolean isTrusted) {
    start(true);
    refusesUnseen("h1");
    rack.node("S1").act(isTrusted ? hosts -> hosts.trust("h1") : hosts -> hosts.resync("h1"));
    assertThat(rack.events(Kind.UNCHECKED))
        .as("a run says that it has needed trust")
        .hasSize(isTrusted ? 1 : 0);
    rack.run(2_000);
    assertThat(rack.status("h1")).matches(HostStatus::checked);

    ping(100);
    assertThat(rack.events(Kind.SAVED)).anyMatch(each -> each.startsWith("h1"));
  }

  @Test
  void aRestartTakesOnlyTheFilesOfACheckedHost() {
    start(true);
    refusesUnseen("h1");

    RestartStatus refused = restartAt("S1");
    assertThat(refused.failure()).contains("h1 cannot show", "live trust h1");
    assertThat(rack.events(Kind.RENEWED)).isEmpty();

    assertThat(restartAt("S2").failure()).isEmpty();
    assertThat(rack.events(Kind.RENEWED)).hasSize(3);
  }

  @Test
  void formerFilesStayUntilTheServerFromTheNewOnesHasCaughtUp() {
    start(true);
    restartAt("S1");
    List<String> former = archivesAt("S3");
    ping(3);
    rack.stall("h3");
    restartAt("S1");
    ping(3);
    assertThat(archivesAt("S3")).hasSize(2).containsAll(former);

    rack.server("h3").stall(false);
    rack.run(10_000);
    assertThat(archivesAt("S3")).hasSize(1).doesNotContainAnyElementsOf(former);
  }

  @Test
  void theOperatorMayRestartFromTheOnlyHostThatHasRunTheLastRequests() {
    start(true);
    rack.stall("h2", "h3");
    ping(3);
    rack.node("S1").act(hosts -> hosts.restartServers(RestartOrder.UNCHECKED));
    rack.run(5_000);

    assertThat(rack.events(Kind.RENEWED)).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ifNoHostIsCheckedOneReplaysTheLogAndNoRequestWaits(boolean isStepped) {
    start(isStepped);
    HOSTS.forEach(this::losesItsReplyToAWrite);
    rack.replies.clear();
    ping(400);

    assertThat(rack.replies).hasSize(400);
    assertThat(rack.events(Kind.SAVED)).isNotEmpty();
    assertThat(HOSTS).filteredOn(each -> rack.server(each).starts > 1).hasSizeBetween(1, 2);
  }

  @Test
  void noHostReplaysWhileAnotherIsAwayAndTheLogKeepsWhatThatHostNeeds() {
    start(true);
    Stream.of("h1", "h2").forEach(this::losesItsReplyToAWrite);
    rack.stall("h3");
    ping(400);
    assertThat(List.of("h1", "h2")).allMatch(each -> rack.server(each).starts == 1);

    rack.server("h3").restart();
    rack.server("h3").stall(false);
    rack.runUntil(() -> rack.status("h3").hasAll());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noHostAnswersAlone(boolean isStepped) {
    start(isStepped);
    rack.stall("h2", "h3");
    rack.replies.clear();
    send("put");
    rack.run(10_000);
    assertThat(rack.replies).isEmpty();

    rack.server("h3").stall(false);
    rack.run(1_000);
    assertThat(rack.replies).hasSize(1);
  }

  @Test
  void aRestartDoesNotKeepAwayTheHostsThatItsAuditWaitsFor() {
    start(true);
    rack.stall("h2", "h3");
    send("put");
    rack.run(10);

    rack.node("S1").act(hosts -> hosts.restartServers(RestartOrder.NOW));
    rack.run(100);
    for (String host : List.of("h2", "h3")) {
      rack.server(host).restart();
      rack.server(host).stall(false);
    }
    rack.run(10_000);

    rack.assertAllInStep();
    assertThat(rack.events(Kind.RENEWED)).isEmpty();
  }

  @Test
  void aHostThatHasWaitedForTheOthersIsCheckedOnceTheyAreBack() {
    start(true);
    rack.stall("h2", "h3");
    send("put");
    rack.run(60_000);
    Stream.of("h2", "h3").forEach(each -> rack.server(each).stall(false));
    rack.run(3_000);

    assertThat(HOSTS).allMatch(each -> rack.status(each).checked());
  }
}
