package io.quorate.hosts;

import static io.quorate.hosts.Programs.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.supervision.HostStatus.State;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a host gets back in step. */
class ComebackTest {

  private static final int SMALL_LOG_BYTES = 1 << 15;

  private final Rack rack = new Rack("majority", Programs::counterWithIds);
  private int added;

  private void add(int times) {
    for (int i = 0; i < times; i++) {
      rack.send(id(added++) + "add");
      rack.run(1);
    }
  }

  private void assertAllInStep() {
    rack.run(3_000);
    for (String host : List.of("h1", "h2", "h3")) {
      assertThat(rack.status(host))
          .matches(each -> each.hasAll() && each.packets() == added && each.reason().isEmpty());
      assertThat(rack.server(host).handled).hasSize(added).isEqualTo(rack.server("h1").handled);
    }
    assertThat(rack.replies).doesNotHaveDuplicates();
    rack.replies.forEach(
        reply -> assertThat(reply).startsWith(id(Integer.parseInt(reply.substring(3)) - 1)));
  }

  @Test
  void serversThatRestartEmptyAreFedAgainWithTheirRepliesWithheld() {
    rack.started();
    add(100);

    rack.server("h1").restart();
    rack.server("h2").restart();
    rack.run(100);
    add(100);

    assertAllInStep();
    assertThat(rack.replies).hasSize(200);
    assertThat(rack.events(Kind.RESTARTED)).hasSize(2);
    assertThat(rack.count(Count.WITHHELD_REPLY)).isGreaterThanOrEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(ints = {5_000, 5_100, 5_200, 5_300})
  void idleServersThatRestartAreSeenBeforeTheNextRequest(int idleMs) {
    rack.started();
    add(10);
    rack.run(idleMs);
    List.of("h1", "h2", "h3").forEach(host -> rack.server(host).restart());
    rack.run(100);
    rack.send(id(added++) + "get");
    rack.run(1_000);

    assertThat(rack.replies).noneMatch(reply -> reply.endsWith("=0"));
    assertThat(rack.events(Kind.RESTARTED)).hasSize(3);
  }

  @Test
  void aServerThatHasEndedIsStartedAgain() {
    rack.started();
    add(10);
    rack.server("h1").socket = 0;
    add(200);

    assertThat(rack.status("h1").state()).isEqualTo(State.DOWN);
    assertAllInStep();
  }

  @Test
  void aStalledServerWithASmallSocketGetsOnlyWhatFits() {
    rack.server("h1").bufferBytes = 16 << 10;
    rack.started();
    add(10);

    rack.stall("h1", "h2");
    for (int i = 0; i < 100; i++) {
      rack.send(id(added++) + "add");
    }
    rack.run(5);

    assertThat(rack.server("h1").waitedMax).as("each costs at least 832 bytes").isBetween(2, 14);
    assertThat(rack.server("h2").waitedMax).isEqualTo(64);
  }

  @Test
  void aStalledServerLosesNothingAndNeedsNoRestart() {
    rack.started();
    rack.server("h2").stall(true);
    add(1_000);
    assertThat(rack.status("h2").state()).isEqualTo(State.SILENT);

    rack.server("h2").stall(false);

    assertAllInStep();
    assertThat(rack.server("h2").socket).isEqualTo(1);
  }

  @Test
  void requestsThatALinkHasSwallowedAreSentAgainWithoutARestart() {
    rack.started();
    add(10);
    rack.server("h1").loses = _ -> true;
    add(500);

    rack.server("h1").loses = _ -> false;

    assertAllInStep();
    assertThat(rack.server("h1").socket).isEqualTo(1);
  }

  @Test
  void aLostReplyCostsTheHostNothing() {
    rack.started();
    rack.server("h1").loses = (id(5) + "=6")::equals;
    add(20);

    assertAllInStep();
    assertThat(rack.events).isEmpty();
  }

  @Test
  void theOnlyLivingHostGivesNoAnswerAfterARequestThatItMissed() {
    rack.started();
    rack.server("h2").stall(true);
    rack.server("h3").stall(true);
    add(200);
    rack.server("h1").received += 7; // Other traffic of the host must not hide the loss.
    rack.run(100);

    rack.server("h1").loses = (id(200) + "add")::equals;
    add(5);
    rack.server("h1").loses = _ -> false;
    rack.run(1_000);

    assertThat(rack.events(Kind.MISSED)).singleElement().asString().contains("request 201");
    rack.server("h2").stall(false);
    rack.server("h3").stall(false);
    assertAllInStep();
  }

  @Test
  void aServerThatTheUserRunsWaitsForItsRestart() {
    rack.canRestart = false;
    rack.started();
    rack.server("h1").handle("zzadd");
    add(10);
    rack.run(5_000);
    assertThat(rack.status("h1").state()).isEqualTo(State.OUT_OF_STEP);
    assertThat(rack.status("h1").reason()).endsWith("restart its server, empty");

    rack.server("h1").restart();

    assertAllInStep();
  }

  @Test
  void aNewServerThatGotRequestsBeforeItWasSeenIsNotTakenForEmpty() {
    rack.canRestart = false;
    rack.started();
    add(10);
    rack.server("h1").restart();
    add(200);
    assertThat(rack.status("h1").state()).isEqualTo(State.OUT_OF_STEP);

    rack.server("h1").restart();

    assertAllInStep();
  }

  @Test
  void theOperatorsCommandMendsWhatNoSwitchCanSee() {
    rack.started();
    add(10);
    rack.server("h1").handle("zzunseen");

    rack.node("S1").act(hosts -> assertThat(hosts.resync("h2")).isFalse());
    rack.node("S1").act(hosts -> assertThat(hosts.resync("h1")).isTrue());

    assertAllInStep();
  }

  @Tag("slow")
  @Test
  void switchesThatAreOffInTurnGetTheirHostsPacketsFromEachOther() {
    rack.started();
    for (String name : List.of("S3", "S2", "S1")) {
      add(10);
      rack.node(name).isOff = true;
      add(400);
      rack.node(name).start();
    }

    assertAllInStep();
    assertThat(rack.replies).hasSize(added);
    assertThat(rack.events).isEmpty();
  }

  @Test
  void whatOnlyASwitchWithAGapHasDeliveredSurvivesItsRestart() {
    rack.started();
    rack.node("S2").isOff = rack.node("S3").isOff = true;
    add(10);
    rack.node("S1").isOff = true;
    rack.node("S2").start();
    add(10);

    List.of("S2", "S1", "S3").forEach(name -> rack.node(name).start());

    assertAllInStep();
  }

  @Test
  void aLogThatWasTornOrDamagedIsFetchedAgain() {
    rack.started();
    add(300);
    for (String name : List.of("S1", "S2")) {
      MemoryFiles files = rack.node(name).files;
      String file = files.names().getFirst();
      byte[] bytes = files.read(file, 0, Integer.MAX_VALUE);
      bytes[name.equals("S1") ? bytes.length - 5 : 100] ^= 1;
      files.truncate(file, 0);
      files.append(file, bytes);
    }

    rack.node("S1").start();
    rack.server("h2").restart();

    assertAllInStep();
    assertThat(rack.count(Count.LOG_DAMAGED)).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void aHistoryLongerThanTheLogGoesOnFromASavedState() {
    rack.logBytes = SMALL_LOG_BYTES;
    rack.canSave = true;
    rack.started();
    add(2_000);

    rack.server("h1").restart();
    rack.node("S2").isOff = true;
    rack.run(100);
    add(2_000);
    rack.node("S2").start();

    assertAllInStep();
    MemoryFiles files = rack.node("S3").files;
    assertThat(files.names()).filteredOn(name -> name.startsWith("state")).hasSize(2);
    assertThat(files.names().stream().filter(e -> e.startsWith("log")).mapToLong(files::size).sum())
        .isBetween(SMALL_LOG_BYTES / 2L, SMALL_LOG_BYTES + 100L);
  }

  @Test
  void withoutSavedStatesSuchAHostIsGivenUpAndItsServerLeftAlone() {
    rack.logBytes = SMALL_LOG_BYTES;
    rack.started();
    rack.server("h1").stall(true);
    add(2_000);
    rack.server("h1").stall(false);
    rack.run(3_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.GIVEN_UP);
    assertThat(rack.server("h1").socket).isEqualTo(1);
    assertThat(rack.replies).hasSize(2_000);
  }

  static IntStream writes() {
    return IntStream.rangeClosed(1, 12);
  }

  @ParameterizedTest
  @MethodSource("writes")
  void aSwitchThatIsKilledWhileItFeedsAHostGivesItEachRequestOnce(int write) {
    rack.started();
    add(3);
    rack.node("S1").killedAtWrite = write;
    add(1);
    rack.run(500);

    rack.server("h1").loses = (id(4) + "=5")::equals;
    add(1);

    assertAllInStep();
    assertThat(rack.server("h1").socket).isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("writes")
  void aHostCountsAgainIfItsSwitchIsKilledWhileItTakesTheHostOut(int write) {
    rack.started();
    add(3);
    rack.node("S1").killedAtWrite = write;
    rack.node("S1").act(hosts -> hosts.resync("h1"));
    assertAllInStep();

    rack.stall("h3");
    assertThat(rack.ask("zzget")).containsExactly("zz=3");
  }

  @Test
  void requestsThatDiedWithTheirSwitchAreSentAgainBeforeLaterOnes() {
    rack.started();
    rack.server("h1").loses = _ -> true;
    add(2);
    rack.server("h1").loses = _ -> false;

    rack.node("S1").start();
    add(2);

    assertAllInStep();
    assertThat(rack.server("h1").socket).isEqualTo(1);
  }

  /** The late reply and the count of datagrams would both say that one request was read. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aFormerServersLateReplyHidesNoLostRequestAfterTheSwitchRestarts(int restarts) {
    rack.started();
    Server server = rack.server("h1");
    String lateReply = id(0) + "=1";
    server.loses = lateReply::equals;
    add(1);
    rack.run(200);
    server.loses = _ -> true;
    server.restart();
    rack.run(60);
    IntStream.range(0, restarts).forEach(_ -> rack.node("S1").start());
    rack.run(1);

    server.loses = (id(1) + "=1")::equals;
    server.send(7_000, 4_000, lateReply);
    rack.run(1);
    add(1);

    assertAllInStep();
  }

  @Test
  void aLateReplyHidesNoLostRequestAfterMoreRequestsThanARestartedSwitchRemembers() {
    rack.started();
    Server server = rack.server("h1");
    String lateReply = id(0) + "=1";
    server.loses = lateReply::equals;
    add(1);
    while (added < 400) {
      rack.send(4_001, id(added++) + "add");
      rack.run(1);
    }
    rack.node("S1").start();
    rack.run(1);
    server.loses = text -> text.equals(id(400) + "add") || text.equals(id(401) + "=401");
    add(1);
    server.send(7_000, 4_000, lateReply);
    rack.run(1);

    assertThat(rack.status("h1").packets()).isEqualTo(400);
    add(1);
    server.loses = _ -> false;
    assertAllInStep();
  }

  @Test
  void aRequestThatArrivesAfterItsCopyIsNoticedAlthoughTheSwitchHasRestarted() {
    rack.started();
    Server server = rack.server("h1");
    server.loses = _ -> true;
    add(1);
    server.loses = _ -> false;
    rack.run(300);
    assertThat(server.handled).hasSize(1);
    rack.node("S1").start();

    server.received++;
    server.handle(id(0) + "add");

    assertAllInStep();
  }

  @Test
  void otherTrafficLongAfterARequestWasSentAgainIsNotTakenForItsCopy() {
    rack.started();
    rack.server("h1").loses = _ -> true;
    add(1);
    rack.server("h1").loses = _ -> false;
    rack.run(10_000);

    rack.server("h1").received++;

    assertAllInStep();
    assertThat(rack.server("h1").socket).isEqualTo(1);
  }

  @Test
  void otherTrafficOfAHostDoesNotHideThatItsServerIsStalled() {
    rack.started();
    rack.server("h1").stall(true);
    for (int i = 0; i < 400; i++) {
      add(1);
      rack.server("h1").received++;
    }
    assertThat(rack.status("h1").state()).isEqualTo(State.SILENT);

    rack.server("h1").stall(false);

    assertAllInStep();
  }

  @Test
  void whatWasOrderedWhileAllDisksWereFullReachesTheHostsOnceThereIsRoom() {
    rack.started();
    add(5);
    List.of("S1", "S2", "S3").forEach(name -> rack.node(name).isDiskFull = true);
    add(5);

    List.of("S1", "S2", "S3").forEach(name -> rack.node(name).isDiskFull = false);

    assertAllInStep();
  }

  @Test
  void aSwitchThatHasItsSavedStateButLostItsLogGoesOn() {
    rack.logBytes = SMALL_LOG_BYTES;
    rack.canSave = true;
    rack.started();
    add(1_000);
    MemoryFiles files = rack.node("S1").files;
    files.names().stream().filter(name -> name.startsWith("log")).forEach(files::delete);

    rack.server("h1").restart();
    rack.node("S1").start();

    assertAllInStep();
  }

  @Test
  void aStateThatWasSavedFromAWrongHostIsNotLoadedAgain() {
    rack.logBytes = SMALL_LOG_BYTES;
    rack.canSave = true;
    rack.started();
    rack.server("h1").handle("zzquiet");
    for (int i = 0; i < 1_000; i++) {
      rack.send(id(i) + "long 1");
      rack.run(1);
    }

    rack.ask("zzget");
    rack.run(3_000);

    assertThat(rack.status("h1").hasAll()).isTrue();
    assertThat(rack.server("h1").handled).hasSize(1_001).doesNotContain("zzquiet");
  }

  /** The log is small, so S1 will need the state that another member has saved. */
  private void missLongRequestsAtS1(int count) {
    rack.logBytes = SMALL_LOG_BYTES;
    rack.canSave = true;
    rack.started();
    rack.node("S1").isOff = true;
    for (int i = 0; i < count; i++) {
      rack.send(id(i) + "x".repeat(1_000));
      rack.run(1);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {3, 6, 10, 20, 40})
  void aStateIsCopiedFromOneMemberAlthoughSeveralAnswerLate(int delayMs) {
    missLongRequestsAtS1(300);
    AtomicInteger notes = new AtomicInteger();
    rack.noteDelayNs = () -> delayMs * 1_000_000L;
    rack.noteCopies =
        () -> {
          assertThat(notes.incrementAndGet()).as("notes between members").isLessThan(20_000);
          return 1;
        };

    rack.node("S1").start();
    rack.run(10_000);

    assertThat(rack.status("h1").hasAll()).isTrue();
    assertThat(rack.server("h1").handled).isEqualTo(rack.server("h2").handled);
  }

  @Tag("slow")
  @Test
  void aLongStateIsCopiedDespiteLostNotesAndARestartHalfwayThrough() {
    missLongRequestsAtS1(1_000);
    Random random = new Random(1);
    rack.noteCopies = () -> random.nextInt(50) == 0 ? 0 : 1;

    rack.node("S1").start();
    for (int ms = 0; ms < 10_000 && rack.node("S1").files.size("copying") < 300_000; ms++) {
      rack.run(1);
    }
    assertThat(rack.node("S1").files.size("copying")).isPositive();
    rack.node("S1").start();
    rack.run(10_000);

    assertThat(rack.status("h1").hasAll()).isTrue();
    assertThat(rack.server("h1").handled).isEqualTo(rack.server("h2").handled);
  }
}
