package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One host of three refuses a write that the others store, as on a full disk. Whatever else
 * happens, the client sees one server. A request may stay unanswered during a fault.
 */
class DifferingHostTest {
  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  /** By the reply to the write, what every later read must give. */
  private static final Map<String, String> READ_AFTER =
      Map.of("stored", "=blue", "refused", "=none");

  enum Mode {
    PACKETS,
    DETERMINISTIC
  }

  enum Absence {
    PAUSED,
    DOWN,
    SLOW_LINK
  }

  private final Set<String> fullDisks = new TreeSet<>();
  private Rack rack = new Rack("majority", this::store);
  private int requests;

  /** The first word of a request is its id, which the reply repeats. */
  private Function<String, List<String>> store(String host) {
    String[] value = {"none"};
    return request -> {
      String[] words = request.split(" ", -1);
      if (words[1].equals("get")) {
        return List.of(words[0] + " =" + value[0]);
      }
      if (words[1].equals("ping")) {
        return List.of(words[0] + " pong");
      }
      if (fullDisks.contains(host)) {
        return List.of(words[0] + " refused");
      }
      value[0] = words[2];
      return List.of(words[0] + " stored");
    };
  }

  private void start(Mode mode) {
    if (mode == Mode.DETERMINISTIC) {
      RequestId id = rack.requestId;
      rack = Rack.stepped();
      rack.requestId = id;
      rack.logBytes = 1 << 20;
      for (String host : HOSTS) {
        Server server = rack.server(host);
        server.onStart = clockwork -> clockwork.others = store(host);
        server.onStart.accept(server.clockwork);
      }
    }
    rack.started();
    send("get");
    rack.run(500);
    assertThat(rack.replies).containsExactly("01 =none");
    rack.replies.clear();
  }

  /** Returns the request's id. */
  private String send(String request) {
    String id = "%02d".formatted(++requests);
    rack.send(id + " " + request);
    return id;
  }

  private List<String> repliesTo(String id) {
    return rack.replies.stream().filter(e -> e.startsWith(id)).map(e -> e.substring(3)).toList();
  }

  /** Of h1, which has stored the write, and h2, the host whose reply the client has not got. */
  private String loserOf(String write) {
    return repliesTo(write).contains("refused") ? "h1" : "h2";
  }

  private void writeIsAcknowledged() {
    String id = send("put blue");
    rack.runUntil(() -> !repliesTo(id).isEmpty());
    assertThat(repliesTo(id)).containsExactly("stored");
  }

  private void pause(String... hosts) {
    Stream.of(hosts).forEach(each -> rack.server(each).stall(true));
  }

  private void resume(String... hosts) {
    Stream.of(hosts).forEach(each -> rack.server(each).stall(false));
  }

  /** No new server reads a request before {@link #startAgain}. */
  private void end(String... hosts) {
    pause(hosts);
    Stream.of(hosts).forEach(each -> rack.server(each).socket = 0);
  }

  private void startAgain(String... hosts) {
    Stream.of(hosts).forEach(each -> rack.server(each).restart());
    resume(hosts);
  }

  private void readTwice() {
    for (int i = 0; i < 2; i++) {
      send("get");
      rack.run(1_000);
    }
  }

  private void whileAlone(String host, Runnable action) {
    String[] others = HOSTS.stream().filter(each -> !each.equals(host)).toArray(String[]::new);
    pause(others);
    action.run();
    resume(others);
  }

  /** Call when all faults have ended. The client repeats its last read until it gets a reply. */
  private void assertClientSawOneServer() {
    List<String> last = List.of();
    for (int tries = 0; last.isEmpty() && tries < 60; tries++) {
      String id = send("get");
      rack.run(1_000);
      last = repliesTo(id);
    }
    assertThat(last).as("the reply to the last read, after %s", rack.replies).isNotEmpty();
    assertThat(rack.replies.stream().map(each -> each.substring(3)))
        .map(each -> READ_AFTER.getOrDefault(each, each))
        .as("the value according to each of %s", rack.replies)
        .containsOnly(last.getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "PACKETS,PAUSED", "PACKETS,DOWN", "PACKETS,SLOW_LINK",
    "DETERMINISTIC,PAUSED", "DETERMINISTIC,DOWN", "DETERMINISTIC,SLOW_LINK"
  })
  void twoHostsTieWhileTheThirdIsAbsent(Mode mode, Absence absence) {
    start(mode);
    switch (absence) {
      case PAUSED -> pause("h3");
      case DOWN -> end("h3");
      case SLOW_LINK -> rack.server("h3").delayNs = 900 * Rack.MS;
    }
    fullDisks.add("h2");
    String write = send("put blue");
    rack.run(500);
    rack.server("h3").delayNs = 0;
    if (absence == Absence.DOWN) {
      startAgain("h3");
    }
    resume("h3");
    rack.run(3_000);

    whileAlone(loserOf(write), this::readTwice);

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @EnumSource
  void theRefusalIsLostAndMuchLaterTheOtherHostsPause(Mode mode) {
    start(mode);
    fullDisks.add("h1");
    rack.isCut = (from, to) -> from.equals("S1") && to.equals("W");
    writeIsAcknowledged();
    rack.run(2_000);
    rack.isCut = (_, _) -> false;
    rack.run(10_000);

    whileAlone("h1", this::readTwice);

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @EnumSource
  void theEdgeRestartsBeforeTheRefusalArrives(Mode mode) {
    start(mode);
    fullDisks.add("h1");
    rack.server("h1").delayNs = 20 * Rack.MS;
    writeIsAcknowledged();
    rack.node("W").isOff = true;
    rack.run(50);
    rack.node("W").start();
    rack.run(10_000);

    whileAlone("h1", this::readTwice);

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @EnumSource
  void theHostsThatStoredTheWriteEndAtOnce(Mode mode) {
    start(mode);
    fullDisks.add("h1");
    writeIsAcknowledged();
    end("h2", "h3");
    rack.run(3_000);

    readTwice();
    startAgain("h2", "h3");

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @EnumSource
  void aReplayRefusesAWriteThatStillWaitsAtTheOtherHosts(Mode mode) {
    start(mode);
    pause("h2", "h3");
    end("h1");
    send("put blue");
    rack.run(500);
    fullDisks.add("h1");
    startAgain("h1");
    rack.run(3_000);
    resume("h2", "h3");
    rack.run(3_000);

    whileAlone("h1", this::readTwice);

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @CsvSource({"PACKETS,false", "DETERMINISTIC,false", "DETERMINISTIC,true"})
  void aMemberLearnsOfTheWriteAfterTheEdgeHasRestarted(Mode mode, boolean replays) {
    start(mode);
    fullDisks.add("h1");
    rack.node("S1").lag(true);
    writeIsAcknowledged();
    rack.node("W").start();
    if (replays) {
      rack.server("h1").restart();
    }
    rack.run(1_000);
    rack.node("S1").lag(false);
    rack.run(3_000);

    whileAlone("h1", this::readTwice);

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @EnumSource
  void theMembersNeverHearWhoWonATieAndTheLoserReplays(Mode mode) {
    start(mode);
    end("h3");
    fullDisks.add("h2");
    rack.isCut = (from, _) -> from.equals("W");
    String write = send("put blue");
    rack.run(1_000);
    rack.isCut = (_, _) -> false;
    String loser = loserOf(write);
    startAgain(loser);
    rack.run(3_000);

    whileAlone(loser, this::readTwice);
    startAgain("h3");

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @EnumSource
  void aPowerCutTakesTheRecordOfAVoteAndTheReplayRefuses(Mode mode) {
    start(mode);
    pause("h3");
    writeIsAcknowledged();
    rack.node("S2").isOff = true;
    fullDisks.add("h1");
    rack.node("S1").startAfterPowerCut();
    rack.run(3_000);

    readTwice();
    rack.node("S2").start();
    resume("h3");

    assertClientSawOneServer();
  }

  /** A lock without request ids, which goes to the first who asks. h1 refuses that client. */
  private static Function<String, List<String>> lock(String host) {
    String[] owner = {""};
    return request -> {
      if (!request.startsWith("lock")) {
        return request.equals("owner") ? List.of("=" + owner[0]) : List.of();
      }
      if (!owner[0].isEmpty() || (host.equals("h1") && request.equals("lock ann"))) {
        return List.of("denied");
      }
      owner[0] = request.substring("lock ".length());
      return List.of("granted");
    };
  }

  /** Deterministic mode knows the request of every reply, so it cannot have this fault. */
  @Test
  void aHostSwapsTwoRepliesThatMayBeLate() {
    rack = new Rack("majority", DifferingHostTest::lock).started();
    rack.ask("a request without a reply");
    assertThat(rack.ask("lock ann")).containsExactly("granted");
    assertThat(rack.ask("lock bob")).containsExactly("denied");
    rack.run(10_000);
    List<String> owners = new ArrayList<>();

    whileAlone("h1", () -> Stream.of(1, 2, 3).forEach(_ -> owners.addAll(rack.ask("owner"))));

    List<String> last = List.of();
    for (int tries = 0; last.isEmpty() && tries < 180; tries++) {
      last = rack.ask("owner");
    }
    assertThat(last).as("the reply to the last read").isNotEmpty();
    assertThat(Stream.concat(owners.stream(), last.stream())).containsOnly("=ann");
  }
}
