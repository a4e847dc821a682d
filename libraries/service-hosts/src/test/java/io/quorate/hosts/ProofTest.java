package io.quorate.hosts;

import static io.quorate.hosts.Programs.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.supervision.HostStatus.State;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host that is fed again must repeat its replies, and the only good copy is never erased. */
class ProofTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  /** From then on a request that begins with {@code signed} is refused, or with "quiet" ignored. */
  private boolean hasExpired;

  private final Rack rack = new Rack("majority", this::counterWithClock);

  private Function<String, List<String>> counterWithClock(String host) {
    Function<String, List<String>> counter = Programs.counter(host);
    return request -> {
      String command = request.replaceFirst("^(signed|hushed) ", "");
      if (command.equals(request) || !hasExpired) {
        return counter.apply(command);
      }
      return request.startsWith("signed") && !command.equals("quiet")
          ? List.of("too late")
          : List.of();
    };
  }

  private void restartAndWait(String host) {
    rack.server(host).restart();
    rack.run(15_000);
  }

  private void writeAndExpire(String request) {
    rack.started().ask(request);
    hasExpired = true;
  }

  @ParameterizedTest
  @ValueSource(strings = {"signed add", "hushed add"})
  void hostsThatCannotRepeatAReplyAreKeptOutAfterThreeTriesAndTheWriteStays(String write) {
    writeAndExpire(write);

    restartAndWait("h1");
    restartAndWait("h2");

    for (String host : List.of("h1", "h2")) {
      assertThat(rack.status(host).state()).isEqualTo(State.KEPT_OUT);
      assertThat(rack.status(host).reason()).contains("request 1 of 10.0.0.1:4000 '" + write);
      assertThat(rack.server(host).starts).isEqualTo(4);
    }
    assertThat(rack.events(Kind.KEPT_OUT))
        .hasSize(2)
        .allMatch(e -> e.contains("not deterministic"));
    assertThat(rack.ask("get")).isEmpty();
    assertThat(rack.server("h3").starts).isOne();
  }

  @Test
  void aDatagramThatWaitedInTheHostDoesNotHideTheLossOfAReply() {
    Server server = rack.server("h1");
    rack.started().ask("add");
    server.holdsBack = true;
    rack.send(4_001, "get");
    rack.run(333);
    server.holdsBack = false;
    AtomicBoolean isFirst = new AtomicBoolean(true);
    server.loses = text -> text.equals("=1") && isFirst.getAndSet(false);

    restartAndWait("h1");

    assertThat(rack.failedProofs()).isEmpty();
    assertThat(rack.status("h1").hasAll()).isTrue();
  }

  @Test
  void aUserWhoRestartsWhenTheStatusSaysSoStopsAfterThreeTries() {
    rack.canRestart = false;
    rack.lookDelayNs = 20 * Rack.MS;
    rack.started().run(100);
    rack.ask("signed add");
    hasExpired = true;

    rack.server("h1").restart();
    for (int step = 0; step < 4_000; step++) {
      boolean isAsked = rack.status("h1").state() == State.OUT_OF_STEP;
      if (isAsked) {
        rack.server("h1").restart();
      }
      rack.run(isAsked ? 300 : 5);
    }

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void bothRepliesAreShownWithTheDifferingBytesMarked() {
    writeAndExpire("signed add");

    restartAndWait("h1");

    assertThat(rack.events.getLast().dump())
        .containsExactly(
            "0000  h1       74 6f 6f 20 6c 61 74 65                          |too late|",
            "      clients  3d 31                                            |=1|",
            "               ^^ ^^ ^^ ^^ ^^ ^^ ^^ ^^");
  }

  @Test
  void whenNoHostCanRepeatItsRepliesClientsGetNone() {
    writeAndExpire("signed add");

    HOSTS.forEach(this::restartAndWait);

    assertThat(rack.ask("get")).isEmpty();
  }

  @Test
  void aHostWhoseSwitchWasAwayIsCheckedByTheOtherMembersDigests() {
    rack.started().node("S1").isOff = true;
    rack.ask("signed add");
    hasExpired = true;
    rack.node("S1").start();
    rack.run(5_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.events(Kind.CONTRADICTED)).singleElement().asString().startsWith("h1 answered");
  }

  @Test
  void theDigestsAndTheVerdictOutlastTheSwitches() {
    writeAndExpire("signed add");
    List.of("W", "S1", "S2", "S3").forEach(name -> rack.node(name).start());
    rack.run(100);

    restartAndWait("h1");
    rack.node("S1").start();
    rack.run(5_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.server("h1").starts).isEqualTo(4);
  }

  @Test
  void theOperatorMayTrustAHostAsItIs() {
    writeAndExpire("signed add");
    restartAndWait("h1");

    rack.node("S1").act(hosts -> assertThat(hosts.trust("h2")).isFalse());
    rack.node("S1").act(hosts -> assertThat(hosts.trust("h1")).isTrue());
    rack.run(500);

    assertThat(rack.status("h1")).matches(each -> each.hasAll() && each.checked());
    assertThat(rack.server("h1").handle("get")).containsExactly("=0");
  }

  @Test
  void repliesThatTheUserHasNamedMayDiffer() {
    rack.mayDiffer = Pattern.compile("^signed get");
    writeAndExpire("signed get");
    restartAndWait("h1");
    assertThat(rack.status("h1").hasAll()).isTrue();

    rack.server("h3").handle("add");
    hasExpired = false;

    assertThat(rack.ask("signed get")).containsExactly("=0");
    assertThat(rack.events(Kind.CONTRADICTED)).isEmpty();
  }

  @Test
  void repliesThatNoMajorityHadBindNobody() {
    rack.started().ask("who");

    restartAndWait("h1");

    assertThat(rack.status("h1").hasAll()).isTrue();
  }

  @Test
  void anOriginalThatRestartedHostsOutvoteKeepsItsWriteWithoutAReply() {
    writeAndExpire("signed quiet");
    restartAndWait("h1");
    restartAndWait("h2");
    rack.run(5_000);

    for (int retry = 0; retry < 6; retry++) {
      rack.send("get");
      rack.run(333);
    }
    rack.run(15_000);

    assertThat(rack.server("h3").starts).isOne();
    assertThat(rack.server("h3").handle("get")).containsExactly("=1");
    assertThat(rack.status("h3").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void onceFeedingAgainHasFailedAHostThatMissesARequestIsNotErased() {
    writeAndExpire("signed add");
    restartAndWait("h1");
    rack.node("S1").start();
    rack.run(5_000);

    rack.server("h2").loses = "add"::equals;
    rack.send(4_001, "add");
    rack.send(4_002, "get");
    rack.run(2_000);

    assertThat(rack.status("h2").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.server("h2").starts).isOne();
  }

  @Test
  void aReplyBindsAllReplaysWhileTheSwitchOfOneOfItsHostsIsAway() {
    rack.started().stall("h1");
    assertThat(rack.ask("signed add")).containsExactly("=1");
    rack.node("S3").isOff = true;
    hasExpired = true;

    for (String host : List.of("h1", "h2")) {
      rack.server(host).restart();
      rack.server(host).stall(false);
    }
    rack.run(15_000);

    assertThat(rack.ask("get")).isEmpty();
  }

  @Test
  void unsureHostsThatWereFedAgainDoNotOutvoteAnOriginalEither() {
    writeAndExpire("signed quiet");
    List.of("h1", "h2").forEach(host -> rack.server(host).restart());
    rack.run(1_000);
    List.of("S1", "S2").forEach(name -> rack.node(name).start());

    rack.send(4_001, "get");
    rack.run(333);

    assertThat(rack.replies).doesNotContain("=0");
  }

  @Test
  void trustingAHostThatCountsSparesItNoLaterProof() {
    writeAndExpire("signed add");
    rack.node("S1").act(hosts -> hosts.trust("h1"));

    restartAndWait("h1");

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void aReplyThatLacksItsEndIsNoProof() {
    Rack lists =
        new Rack("majority", _ -> _ -> hasExpired ? List.of("one") : List.of("one", "two"))
            .started();
    lists.ask("list");
    hasExpired = true;

    lists.server("h1").restart();
    lists.run(15_000);

    assertThat(lists.status("h1").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void aServerOfWhichOnlyOneProcessHasEndedIsNotTakenForEmpty() {
    rack.started().ask("quiet");
    Server server = rack.server("h1");
    server.socket = 77;
    server.isRemnant = true;
    rack.run(5_000);

    assertThat(server.handled).containsExactly("quiet");
    assertThat(rack.status("h1").hasAll()).isTrue();
  }

  @Test
  void aStateThatWasSavedFromAWrongHostIsReplacedByAnotherMembers() {
    Rack saved = new Rack("majority", Programs::counterWithIds);
    saved.logBytes = 1 << 15;
    saved.canSave = true;
    saved.started().server("h1").handle("zzquiet");
    for (int i = 0; i < 1_000; i++) {
      saved.send(id(i) + "long 1");
      saved.run(1);
    }
    saved.server("h1").stall(true);
    saved.ask("zzget");

    saved.server("h1").restart();
    saved.server("h1").stall(false);
    saved.run(15_000);

    assertThat(saved.status("h1").hasAll()).isTrue();
    assertThat(saved.server("h1").handled).hasSize(1_001).doesNotContain("zzquiet");
  }

  @Test
  void theRepliesOfServersThatHaveAllRestartedUnseenBindNobody() {
    rack.started().ask("add");
    HOSTS.forEach(host -> rack.server(host).restart());
    rack.send("get");
    rack.run(5_000);

    assertThat(HOSTS).allMatch(host -> rack.status(host).hasAll());
    assertThat(rack.ask("get")).containsExactly("=1");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void aHostIsFedAgainWithAsManyRequestsAtOnceAsAtFirst(int together) {
    Rack counters = new Rack("majority", Programs::counterWithIds).started();
    counters.ask("zzget");
    for (int i = 0; i < 400; i++) {
      counters.send(4_000 + i % together, id(i) + "add");
      counters.run(i % together == together - 1 ? 1 : 0);
    }
    counters.run(200);

    counters.server("h1").restart();
    counters.run(2_000);

    assertThat(counters.status("h1").hasAll()).isTrue();
    assertThat(counters.server("h1").waitedMax).isEqualTo(together - 1);
  }

  @Test
  void requestsThatAreOnlyLateAreNotSentAgain() {
    rack.started();
    HOSTS.forEach(host -> rack.server(host).delayNs = 700 * Rack.MS);

    rack.send("add");
    rack.run(5_000);

    assertThat(rack.replies).containsExactly("=1");
    assertThat(HOSTS)
        .allMatch(host -> rack.server(host).handled.size() == 1 && rack.server(host).starts == 1);
  }

  @Test
  void aNewServerThatFindsRequestsInAKeptSocketIsNotTakenForEmpty() {
    rack.canRestart = false;
    rack.started().ask("add");
    Server server = rack.server("h1");
    server.keepsSocket = true;
    server.stall(true);
    rack.ask("add");

    server.restart();
    server.stall(false);
    rack.run(2_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.OUT_OF_STEP);
  }

  @Test
  void aServerWithASocketForEachClientGetsOneRequestAtATime() {
    HOSTS.forEach(host -> rack.server(host).isConnected = true);
    rack.started().run(100);

    List.of(4_000, 4_001, 4_002, 4_003).forEach(port -> rack.send(port, "add " + port));
    rack.run(100);

    assertThat(rack.server("h1").handled)
        .containsExactly("add 4000", "add 4001", "add 4002", "add 4003");
  }

  @Test
  void itIsSaidOnceThatMostRepliesHaveNoMajority() {
    rack.started();
    for (int i = 0; i < 100; i++) {
      rack.ask(i % 10 == 9 ? "who" : "get");
    }
    assertThat(rack.events(Kind.UNCHECKED)).isEmpty();

    for (int i = 0; i < 64; i++) {
      rack.ask("who");
    }

    assertThat(rack.events(Kind.UNCHECKED))
        .singleElement()
        .asString()
        .contains("not deterministic");
  }

  @Test
  void aLogThatFillsWithoutSavedStatesIsNamedBeforeAndWhenItOverflows() {
    rack.logBytes = 1 << 15;
    rack.started();
    for (int i = 0; i < 24; i++) {
      rack.ask("x".repeat(1_000));
    }
    assertThat(rack.events(Kind.LOG_FULL))
        .hasSize(3)
        .allMatch(e -> e.contains("once it overflows"));

    for (int i = 0; i < 12; i++) {
      rack.ask("x".repeat(1_000));
    }

    assertThat(rack.events(Kind.LOG_FULL).getLast()).contains("has overflowed", "--save");
  }

  @Test
  void aLongerReplyMustBeginWithTheAgreedOne() {
    Rack lists =
        new Rack(
            "majority",
            _ -> _ -> hasExpired ? List.of("list", "stale", "blue") : List.of("list", "blue"));
    lists.started().ask("show");
    hasExpired = true;

    lists.server("h2").restart();
    lists.run(15_000);

    assertThat(lists.status("h2").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void aReplayOfOneRequestAtATimeWaitsForNoBatch() {
    Server server = rack.started().server("h2");
    for (int sent = 0; sent < 400; sent++) {
      rack.send(4_000 + sent % 8, "add");
      rack.run(2);
    }
    // After two losses that lie far apart, the third replay sends each request alone.
    server.loses = text -> server.starts < 4 && text.equals(server.starts == 2 ? "=10" : "=200");
    server.restart();
    rack.runUntil(() -> server.starts == 4);

    rack.run(1_500);

    assertThat(rack.status("h2").behind()).isZero();
  }

  @Test
  void aDatagramThatAllLinksLostAtFirstFailsNoProof() {
    List<Server> all = List.of(rack.server("h1"), rack.server("h2"), rack.server("h3"));
    all.forEach(each -> each.loses = "=0.1"::equals);
    assertThat(rack.started().ask("parts 3")).containsExactly("=0.0", "=0.2");
    all.forEach(each -> each.loses = _ -> false);

    restartAndWait("h2");

    assertThat(rack.failedProofs()).isEmpty();
    assertThat(rack.status("h2").hasAll()).isTrue();
  }

  @Test
  void aDigestOfFormatOneStillBindsAndMayHaveGaps() {
    ByteBuffer stored = ByteBuffer.wrap(HexFormat.of().parseHex("400200030000000500000009"));

    assertThat(ReplyDigest.get(stored))
        .isEqualTo(new ReplyDigest(ReplyDigest.Source.HOST, 5, 9, 2, 3, false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hushed add", "signed parts 2"})
  void aRestartOfTheSwitchDoesNotExcuseAReplyThatItWasStillChecking(String request) {
    writeAndExpire(request);
    rack.server("h2").restart();
    rack.runUntil(() -> !rack.server("h2").handled.isEmpty());
    rack.run(60);
    assertThat(rack.failedProofs()).isEmpty();
    rack.node("S2").start();
    rack.run(15_000);

    assertThat(rack.status("h2").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void aReplyStillBindsAfterTheOnlyHostThatGaveItHasRestarted() {
    rack.started().ask("get");
    rack.server("h2").stall(true);
    rack.server("h3").stall(true);
    rack.send("signed add");
    rack.run(400);
    rack.server("h1").socket = 0;
    rack.run(200);
    rack.server("h2").stall(false);
    rack.run(300);
    hasExpired = true;

    restartAndWait("h1");

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
  }
}
