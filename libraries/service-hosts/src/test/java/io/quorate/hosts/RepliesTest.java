package io.quorate.hosts;

import static io.quorate.hosts.Programs.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.site.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of the hosts' replies a client gets. */
class RepliesTest {

  private static Rack counters() {
    return new Rack("majority", Programs::counter).started();
  }

  @Test
  void aHostWithAWrongStateIsOutvotedNamedAndBroughtBack() {
    Rack rack = counters();
    rack.server("h1").handle("add");
    rack.server("h2").stepNs = rack.server("h3").stepNs = Rack.MS;

    assertThat(rack.ask("add")).containsExactly("=1");

    assertThat(rack.events(Kind.CONTRADICTED))
        .containsExactly(
            "h1 answered request 1 of 10.0.0.1:4000 'add' with '=2' where a majority answered"
                + " '=1'");
    rack.run(1_000);
    assertThat(rack.status("h1").hasAll()).isTrue();
    assertThat(rack.server("h1").handled).containsExactly("add");
  }

  @Test
  void aHostThatContradictsOnlyAfterTheClientHasItsReplyIsOutvotedToo() {
    Rack rack = counters();
    rack.server("h1").handle("add");
    rack.server("h1").stall(true);
    assertThat(rack.ask("add")).containsExactly("=1");

    rack.server("h1").stall(false);
    rack.run(20);

    assertThat(rack.events(Kind.CONTRADICTED)).hasSize(1);
    assertThat(rack.replies).containsExactly("=1");
  }

  @Test
  void twoHostsThatAreOutvotedAtOnceAreBothRestarted() {
    Set<String> errOnce = new TreeSet<>(Set.of("h1", "h2"));
    Rack rack =
        new Rack(
                "majority",
                host ->
                    request -> List.of(request.equals(host) && errOnce.remove(host) ? "no" : "yes"))
            .started();

    rack.send(4_001, "h1");
    rack.send(4_002, "h2");
    rack.run(5_000);

    assertThat(rack.events(Kind.CONTRADICTED)).hasSize(2);
    rack.assertAllInStep();
  }

  @Test
  void repliesThatAFormerSwitchHasGotDoNotMakeASocketLookMute() {
    Rack rack = counters();
    Server h1 = rack.server("h1");
    rack.ask("get");
    h1.restart();
    rack.run(1_000);
    rack.node("S1").start(); // From now on, only a check of the host shows what it has read.
    rack.run(10);
    rack.lookDelayNs = 20 * Rack.MS;
    IntStream.range(0, 8).forEach(_ -> rack.send("add"));
    rack.run(1);
    assertThat(h1.handled).hasSizeGreaterThan(5);

    rack.node("S1").start();
    rack.send(4_001, "get");
    IntStream.range(0, 8).forEach(_ -> rack.send("add"));
    h1.waitedMax = 0;
    rack.run(5_000);

    assertThat(h1.handled).hasSize(18);
    assertThat(h1.waitedMax).as("requests that waited behind another").isLessThan(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no learner", "paused", "off"})
  void aServerThatRestartedWhileItsSwitchDidNotLookGivesNoWrongAnswer(String absence) {
    Rack rack = new Rack("1", Programs::counter).started();
    Rack.Node member = rack.node("S3");
    rack.server("h1").stall(true);
    rack.node("S2").isOff = true;
    assertThat(rack.ask("add")).containsExactly("=1");
    member.act(hosts -> hosts.serve(!absence.equals("no learner")));
    member.isOff = !absence.equals("no learner");
    rack.server("h3").restart();
    rack.run(120);

    rack.lookDelayNs = 10 * Site.MS;
    member.isOff = false;
    if (absence.equals("off")) {
      member.start();
    }
    member.act(hosts -> hosts.serve(true));
    rack.send("get");
    rack.run(1_000);

    assertThat(rack.replies).containsOnly("=1");
    assertThat(rack.ask("get")).containsExactly("=1");
  }

  @Test
  void hostsAreFedAlthoughEveryLookTakesLong() {
    Rack rack = counters();
    rack.lookDelayNs = 400 * Site.MS;
    rack.run(2_000);

    for (int sum = 1; sum <= 5; sum++) {
      assertThat(rack.ask("add")).containsExactly("=" + sum);
    }
  }

  @Test
  void ofTwoHostsThatDifferTheOneThatHasJustRestartedIsNotBelieved() {
    Rack rack = counters();
    rack.server("h3").stall(true);
    rack.ask("add");
    rack.server("h1").restart();
    rack.ask("get");
    rack.run(5_000);

    assertThat(rack.replies).doesNotContain("=0");
    assertThat(rack.ask("get")).containsExactly("=1");
    assertThat(rack.events(Kind.SPLIT)).isEmpty();
  }

  @Test
  void repliesThatNeverAgreeReachNoClientAndCostNoHostItsPlace() {
    Rack rack = counters();

    for (int i = 0; i < 5; i++) {
      assertThat(rack.ask("who")).isEmpty();
    }

    assertThat(rack.count(Count.DIFFERING_REPLIES)).isEqualTo(5);
    assertThat(rack.events).extracting(HostEvent::kind).containsOnly(Kind.VARIED, Kind.UNCHECKED);
    assertThat(rack.ask("add")).containsExactly("=1");
  }

  @Test
  void aReplyThatDiffersByHostStaysOneHostsAfterADatagramThatAllShare() {
    Rack rack = new Rack("majority", host -> _ -> List.of(host, "same", "bye " + host));
    rack.mayDiffer = Pattern.compile("who");
    rack.started().server("h1").stall(true);
    rack.server("h2").stepNs = rack.server("h3").stepNs = 2 * Rack.MS;
    rack.server("h1").stepNs = Rack.MS / 2;
    rack.send("who");
    rack.run(3);
    rack.server("h1").stall(false);
    rack.run(333);

    assertThat(rack.replies).containsExactly("h2", "same", "bye h2");
  }

  @Test
  void aReplyThatHappensToBeginLikeAnOldRequestWithTheSameIdIsNotTakenForItsReply() {
    Rack rack =
        new Rack("3", _ -> request -> request.contains("get") ? List.of("00sun") : List.of())
            .started();
    rack.ask("00set sun");
    rack.ask("00get");
    rack.node("S1").start();

    assertThat(rack.ask("00get")).containsExactly("00sun");
  }

  @Test
  void aSwitchThatRestartsStillKnowsThatRepliesHaveNoIdsAndSeveralDatagrams() {
    Rack rack = new Rack("3", Programs::counter).started();
    rack.ask("parts 2");
    rack.node("S1").start();
    rack.replies.clear();

    List.of("quiet", "parts 2", "get").forEach(rack::send);
    rack.run(1_000);

    assertThat(rack.replies).containsExactly("=1.0", "=1.1", "=1");
    assertThat(rack.events).isEmpty();
  }

  @Test
  void twoHostsThatDifferAreReportedWithBothReplies() {
    Rack rack = counters();
    rack.server("h3").stall(true);

    assertThat(rack.ask("who")).isEmpty();
    assertThat(rack.events(Kind.SPLIT))
        .containsExactly(
            "no majority answered request 1 of 10.0.0.1:4000 alike: h1 '=h1', h2 '=h2'; the"
                + " client waits for another host, or for `quorate live resync` of the wrong one");
  }

  @Test
  void withAgreeOneAHostThatDiffersIsNamedAndKeepsItsServer() {
    Rack rack = new Rack("1", Programs::counter).started();
    rack.server("h3").handle("add");

    assertThat(rack.ask("add")).hasSize(1);

    assertThat(rack.events)
        .extracting(HostEvent::text)
        .containsExactly(
            "h3 answered request 1 of 10.0.0.1:4000 with '=2' where a majority answered '=1'");
    assertThat(rack.server("h3").handled).hasSize(2);
  }

  @Test
  void agreeOneTakesTheFirstReplyAndAgreeThreeWaitsForAllHosts() {
    Rack first = new Rack("1", Programs::counter).started();
    Rack all = new Rack("3", Programs::counter).started();
    for (Rack rack : List.of(first, all)) {
      rack.server("h2").stall(true);
      rack.server("h3").stall(true);
      rack.send("add");
    }

    first.run(1);
    all.run(1_000);
    assertThat(first.replies).containsExactly("=1");
    assertThat(all.replies).isEmpty();

    for (Rack rack : List.of(first, all)) {
      rack.server("h2").stall(false);
      rack.server("h3").stall(false);
      rack.run(1);
      assertThat(rack.replies).containsExactly("=1");
    }
    assertThat(first.ask("who")).containsExactly("=h1", "=bye from h1");
    assertThat(all.ask("who")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_374, 1_375, 1_472, 1_473, 3_000, 65_507})
  void requestsAndRepliesOfAnySizeArriveWholeAndOnce(int bytes) {
    Rack rack = counters();

    assertThat(rack.ask("long " + bytes)).containsExactly("x".repeat(bytes));
    assertThat(rack.ask("y".repeat(bytes))).containsExactly("=" + bytes + " bytes");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repliesOfNoneOneOrSeveralDatagramsFindTheirRequestsOnHostsOfAnySpeed(boolean hasIds) {
    Rack rack = new Rack("3", hasIds ? Programs::counterWithIds : Programs::counter).started();
    rack.server("h2").stepNs = Rack.MS;
    rack.ask((hasIds ? id(999) : "") + "parts 2");
    rack.replies.clear();
    List<String> expected = new ArrayList<>();

    for (int i = 0; i < 300; i++) {
      String prefix = hasIds ? id(i) : "";
      int count = i / 3 + 1;
      rack.send(prefix + List.of("quiet", "parts 3", "get").get(i % 3));
      List.of(List.<String>of(), List.of(".0", ".1", ".2"), List.of(""))
          .get(i % 3)
          .forEach(end -> expected.add(prefix + "=" + count + end));
    }
    rack.run(10_000);

    assertThat(rack.replies).isEqualTo(expected);
    assertThat(rack.events).isEmpty();
  }

  @Tag("slow")
  @Test
  void aFloodOfRequestsWithoutRepliesPassesAtTheSpeedOfLooks() {
    Rack rack = new Rack("majority", Programs::counterWithIds).started();
    IntStream.range(0, 5_000).forEach(i -> rack.send(id(i) + "quiet"));

    assertThat(rack.ask("zzget")).containsExactly("zz=5000");
    assertThat(rack.events).isEmpty();
  }

  @Tag("slow")
  @Test
  void aReplyOfAMegabyteArrivesInOrderAlthoughOneHostLosesPartOfIt() {
    List<String> parts =
        IntStream.range(0, 750).mapToObj(i -> "01" + i + "x".repeat(1_395)).toList();
    Rack rack = new Rack("majority", _ -> _ -> parts).started();
    rack.server("h1").loses = parts.get(9)::equals;
    rack.server("h2").stepNs = rack.server("h3").stepNs = Rack.MS / 5;

    assertThat(rack.ask("01get").equals(parts)).isTrue();
    assertThat(rack.events).isEmpty();
  }

  @Test
  void repliesThatComeSecondsLateAndOutOfOrderFindTheirRequestsByTheirIds() {
    Rack rack = new Rack("3", _ -> _ -> List.of()).started();
    List.of("01a", "02b", "03c").forEach(rack::send);
    rack.run(3_000);

    List.of("03C", "01A", "02B").forEach(reply -> rack.server("h1").send(7_000, 4_000, reply));
    List.of("02B", "03C", "01A").forEach(reply -> rack.server("h2").send(7_000, 4_000, reply));
    List.of("01A", "02B", "03C").forEach(reply -> rack.server("h3").send(7_000, 4_000, reply));
    rack.run(333);

    assertThat(rack.replies).containsExactlyInAnyOrder("01A", "02B", "03C");
    assertThat(rack.events).isEmpty();
  }

  /** Linux keeps about 300 short datagrams while it waits for an answer to ARP. */
  @Test
  void hundredsOfRepliesThatWaitedInAHostAreNotTakenForThoseOfLaterRequests() {
    Rack rack = new Rack("majority", Programs::counterWithIds).started();
    Server late = rack.server("h1");
    late.loses = text -> !text.endsWith("add");
    IntStream.range(0, 400).forEach(i -> rack.send(id(i) + "add"));
    rack.run(1_000);
    assertThat(late.handled).hasSize(400);

    late.loses = _ -> false;
    IntStream.range(0, 400).forEach(i -> late.send(7_000, 4_000, id(i) + "=" + (i + 1)));
    rack.run(1_000);

    assertThat(rack.events(Kind.CONTRADICTED)).isEmpty();
    assertThat(rack.replies)
        .isEqualTo(IntStream.range(0, 400).mapToObj(i -> id(i) + "=" + (i + 1)).toList());
  }

  @Test
  void idsThatComeRoundAgainWithinABurstAreNotMixedUp() {
    Rack rack = new Rack("3", Programs::counterWithIds).started();
    rack.server("h2").stepNs = Rack.MS / 20;
    IntStream.range(0, 2_000).forEach(i -> rack.send(id(i % 16) + "add"));
    rack.run(1_000);

    assertThat(rack.replies)
        .isEqualTo(IntStream.range(0, 2_000).mapToObj(i -> id(i % 16) + "=" + (i + 1)).toList());
  }

  @Test
  void aHostThatLosesOneDatagramOfAReplyKeepsItsPlace() {
    Rack rack = counters();
    rack.server("h1").loses = "=0.0"::equals;

    assertThat(rack.ask("parts 3")).containsExactly("=0.0", "=0.1", "=0.2");
    assertThat(rack.events).isEmpty();
  }

  @Test
  void aLateReplyIsNotTakenAsProofThatALostRetryWasRead() {
    Rack rack = new Rack("3", _ -> _ -> List.of()).started();
    rack.ask("01add");
    rack.server("h1").loses = "01add"::equals;
    rack.send("01add");
    rack.run(1);

    rack.server("h1").loses = _ -> false;
    rack.server("h1").send(7_000, 4_000, "01=1");
    rack.run(1);
    assertThat(rack.status("h1").packets()).isEqualTo(1);
    rack.run(4_000); // The server stays until the other hosts' replies can no longer come.

    assertThat(rack.server("h1").handled).containsExactly("01add", "01add");
  }

  @Test
  void aReplyOfTheFormerServerIsNotTakenAsProofThatTheNewOneHasRead() {
    Rack rack = new Rack("3", _ -> _ -> List.of()).started();
    rack.ask("01add");
    rack.server("h1").loses = "01add"::equals;
    rack.server("h1").restart();
    rack.run(60);

    rack.server("h1").loses = _ -> false;
    rack.server("h1").send(7_000, 4_000, "01=1");
    rack.run(1);
    assertThat(rack.status("h1").packets()).isZero();
    rack.run(1_000);

    assertThat(rack.server("h1").handled).containsExactly("01add");
  }

  @Test
  void lateRepliesFindTheirRequestsByANamedId() {
    Rack rack = new Rack("3", _ -> _ -> List.of());
    rack.requestId = RequestId.parse("3:1");
    rack.started();
    List.of("id 7 a", "id 8 b", "id 9 c").forEach(rack::ask);

    for (String host : List.of("h1", "h2", "h3")) {
      List<String> replies = List.of("id 7 A", "id 8 B", "id 9 C");
      (host.equals("h1") ? replies.reversed() : replies)
          .forEach(reply -> rack.server(host).send(7_000, 4_000, reply));
    }
    rack.run(333);

    assertThat(rack.replies).containsExactlyInAnyOrder("id 7 A", "id 8 B", "id 9 C");
    assertThat(rack.events).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aReplyFromBeforeItsSwitchRestartedDoesNotShowThatALaterRequestWasRead(int restarts) {
    Rack rack = new Rack("1", _ -> _ -> List.of()).started();
    rack.ask("id 7 a");
    for (int i = 0; i < restarts; i++) {
      rack.node("S1").start();
      rack.run(100);
    }
    rack.server("h1").loses = "id 8 b"::equals;
    rack.send("id 8 b");
    rack.run(1);
    rack.server("h1").send(7_000, 4_000, "id 7 A");
    rack.run(50);

    assertThat(rack.status("h1").packets()).isOne();
    assertThat(rack.replies).isEmpty();
  }

  @Test
  void anEdgeThatRestartsPassesNoReplyOnAgain() {
    Rack rack = counters();
    rack.server("h1").stall(true);
    rack.ask("add");

    rack.node("W").start();
    rack.server("h1").stall(false);
    rack.run(1_000);

    assertThat(rack.replies).containsExactly("=1");
    assertThat(rack.count(Count.LATE_REPLY)).isEqualTo(1);
  }

  @Test
  void aSocketThatOnlyWritesIsNotWaitedForAndHoldsUpNobody() {
    Rack rack = counters();
    rack.ask("get");
    IntStream.range(0, 2_000).forEach(_ -> rack.send(4_001, "quiet"));
    rack.send("get");
    rack.run(300);

    assertThat(rack.replies).containsExactly("=0", "=2000");
  }

  @Tag("slow")
  @Test
  void aReplyWithoutAnIdArrivesAfterThoseToThousandsOfLaterRequests() {
    Rack rack = counters();
    rack.send(4_001, "quiet");
    for (int i = 0; i < 5_000; i++) {
      rack.send("get");
      rack.run(1);
    }
    rack.replies.clear();
    List.of("h1", "h2", "h3").forEach(host -> rack.server(host).send(7_000, 4_001, "rejected"));
    rack.run(333);

    assertThat(rack.replies).containsExactly("rejected");
  }

  @Test
  void aDatagramFromAnotherPortIsCountedAndThePortNamed() {
    Rack rack = counters();
    rack.server("h1").send(40_123, 4_000, "block 1");
    rack.server("h1").send(40_123, 4_000, "block 1");
    rack.run(1);

    assertThat(rack.count(Count.OTHER_PORT)).isEqualTo(2);
    assertThat(rack.events(Kind.OTHER_PORT)).singleElement().asString().contains("h1", "40123");
  }

  @Test
  void aDatagramThatAnswersNoRequestIsCountedAndOtherFragmentedTrafficGoesOn() {
    Rack rack = counters();

    rack.server("h1").send(7_000, 9, "hello");
    rack.server("h1").send(53, 9, "z".repeat(4_000));
    rack.run(1);

    assertThat(rack.count(Count.UNASKED_REPLY)).isEqualTo(1);
    assertThat(rack.replies).containsExactly("z".repeat(4_000));
  }

  @Test
  void oneSlowLookServesManyUnsureReplies() {
    Rack slow = new Rack("majority", Programs::counter);
    slow.started().ask("get");
    slow.ask("quiet");
    slow.lookDelayNs = 40 * Rack.MS;

    for (int request = 0; request < 50; request++) {
      slow.send("add");
    }
    slow.run(600);

    assertThat(slow.replies).hasSize(50).endsWith("=51");
  }
}
