package io.quorate.hosts;

import static io.quorate.hosts.supervision.HostStatus.State.IN_STEP;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What servers under the log's clock get, and what their clients get, while no host fails. */
final class StepsTest {

  private final Rack rack = Rack.stepped();
  private final Host far = rack.fabric.host("c2");

  private long time() {
    return Long.parseLong(rack.ask("time").getFirst());
  }

  @Test
  void hostsThatUseTheTimeAndRandomNumbersAgree() {
    rack.started();

    assertThat(rack.ask("add")).singleElement().asString().startsWith("1 ");
    assertThat(rack.events).isEmpty();
    assertThat(rack.counts).isEmpty();
    rack.assertAllInStep();
  }

  @Test
  void theLogsTimeIsTheEdgesAndNeverRunsBack() {
    rack.started();
    long wallNs = rack.wallNs();
    assertThat(time()).isEqualTo(wallNs);

    rack.epochNs -= 3_600_000 * Rack.MS;

    assertThat(time()).isEqualTo(wallNs);
    assertThat(rack.ask("ring 200")).containsExactly("ring");
  }

  @Test
  void timersFireBetweenRequestsWhileTheLogsTimeIsAhead() {
    rack.started().epochNs -= 3_600_000 * Rack.MS;
    rack.send("ring 200");

    for (int i = 0; i < 30; i++) {
      rack.send("nothing");
      rack.run(10);
    }

    assertThat(rack.replies).containsExactly("ring");
  }

  @Test
  void aJumpOfYearsFiresABoundedNumberOfTimers() {
    rack.started().ask("every 1000");

    rack.epochNs += 100_000_000_000L * Rack.MS;

    assertThat(time()).isGreaterThan(rack.epochNs);
    assertThat(rack.server("h1").clockwork.wakes).isBetween(10_000L, 20_000L);
  }

  @Test
  void aRequestBeforeTheFirstTickIsDroppedAndCounted() {
    rack.losesTicksOf = _ -> true;
    assertThat(rack.started().ask("add")).isEmpty();
    assertThat(rack.count(Count.EARLY_REQUEST)).isEqualTo(3);
    assertThat(rack.status("h1").reason()).isEqualTo("its server waits for the first tick");

    rack.losesTicksOf = _ -> false;
    rack.run(1_500);

    assertThat(rack.ask("add")).singleElement().asString().startsWith("1 ");
  }

  @Test
  void aTimerCostsOneTickAndIsOnTime() {
    rack.started().send("ring 500");
    int before = rack.ticks;

    rack.run(499);
    assertThat(rack.replies).isEmpty();
    rack.run(3);
    assertThat(rack.replies).containsExactly("ring");
    rack.run(60_000);
    assertThat(rack.ticks - before).isEqualTo(1);
  }

  @Test
  void aTimerFiresWithoutAnyOneSwitch() {
    for (String dead : List.of("S1", "S2", "S3")) {
      Rack each = Rack.stepped().started();
      each.node(dead).isOff = true;

      assertThat(each.ask("ring 100")).containsExactly("ring");
    }
  }

  @Tag("long")
  @Test
  void anIdleDayWithATimerEverySecondTakesLittleOfTheLog() {
    rack.started().send("every 1000");
    rack.run(86_400_000);

    assertThat(rack.ticks).isLessThan(1_600);
    assertThat(rack.node("S1").files.size("log1-0000000000000000")).isLessThan(100_000);
    assertThat(rack.server("h1").clockwork.wakes).isGreaterThan(86_400 - 61);
  }

  @Test
  void requestsLeaveLittleToTicks() {
    rack.started().send("every 100");
    int before = rack.ticks;
    for (int left = 2_000; left > 0; left--) {
      rack.send("add");
      rack.send("add");
      rack.run(1);
    }

    assertThat(rack.server("h2").clockwork.wakes).isEqualTo(19);
    assertThat(rack.ticks - before).isLessThanOrEqualTo(20);
  }

  @Test
  void anOrdinaryRequestTakesOneStepAndOneVoteForEachHost() {
    rack.started().ask("add");
    long received = rack.server("h1").received;
    int notes = rack.notes;

    rack.send("add");
    rack.run(100);

    assertThat(rack.server("h1").received - received).isEqualTo(1);
    assertThat(rack.notes - notes).isEqualTo(3);
  }

  @Test
  void aWatcherAtAnotherEdgeGetsItsDatagramOnce() {
    rack.started().send(far, 5_000, Clockwork.PORT, "watch");

    assertThat(rack.ask("add")).hasSize(2).contains("now 1");
    assertThat(rack.routes).containsExactlyInAnyOrder("W c1 7000>c1:4000", "S3 c2 7000>c2:5000");
    assertThat(rack.counts).isEmpty();
  }

  @Test
  void otherPortsSendAndReceive() {
    assertThat(rack.started().ask("open")).containsExactly("opened");
    rack.send(rack.client, 4_000, Clockwork.DATA_PORT, "add");
    rack.send(rack.client, 4_000, 9_001, "add");
    rack.send(rack.client, 4_000, 9_002, "add");
    rack.run(10);

    assertThat(rack.routes).containsExactly("W c1 9000>c1:4000", "W c1 9000>c1:4000");
    assertThat(rack.count(Count.NO_SOCKET)).isEqualTo(2 * 3);
    assertThat(rack.events(Kind.NO_SOCKET)).hasSize(3);
  }

  @Test
  void aDatagramForNoClientGoesToTheRequestsSenderOrIsCounted() {
    assertThat(rack.started().ask("relay")).containsExactly("offer");
    assertThat(rack.routes).containsExactly("W c1 7000>192.0.2.1:67");

    assertThat(rack.ask("ring-relay 10")).isEmpty();
    assertThat(rack.count(Count.NO_RECIPIENT)).isEqualTo(3);
  }

  @Test
  void whatAServerSendsToAnotherServerReachesNoClient() {
    assertThat(rack.started().ask("syslog")).isEmpty();
    assertThat(rack.routes).isEmpty();
    assertThat(rack.count(Count.NO_RECIPIENT)).isOne();
  }

  @Test
  void theLongestRequestIsEchoed() {
    String request = "echo " + "x".repeat(Step.PAYLOAD_BYTES_MAX - 5);

    assertThat(rack.started().ask(request)).containsExactly(request);
  }

  @Test
  void aRetryGetsTheFirstReplyAndWatchersGetNothing() {
    rack.requestId = RequestId.parse("0:2");
    rack.started().send(5_000, "watch");
    String first = rack.ask("add").getFirst();

    assertThat(rack.ask("add")).containsExactly(first);
    rack.send(rack.client, 4_000, Clockwork.DATA_PORT, "add");
    rack.run(10);
    assertThat(rack.server("h1").clockwork.count).isEqualTo(2);
  }

  @Test
  void aLoneHostsDatagramReachesNobodyAndNamesIt() {
    for (String cause : List.of("nothing", "every 200")) {
      Rack each = Rack.stepped().started();
      each.send(far, 5_000, Clockwork.PORT, "watch");
      each.server("h2").clockwork.stray = "stray";

      assertThat(each.ask(cause)).isEmpty();
      each.run(2_000);

      assertThat(each.replies).isEmpty();
      assertThat(each.events(Kind.CONTRADICTED))
          .singleElement()
          .asString()
          .startsWith("h2 answered ")
          .endsWith("with 'stray' where a majority answered '(no datagram)'");
      each.assertAllInStep();
    }
  }

  @Test
  void norDoSeveralOfItsStepsThatFollowEachOther() {
    rack.started().send(far, 5_000, Clockwork.PORT, "watch");
    rack.send(far, 5_001, Clockwork.PORT, "watch");
    rack.run(100);
    rack.server("h2").clockwork.stray = "stray";

    rack.send("nothing");
    rack.send("nothing again");
    rack.run(2_000);

    assertThat(rack.replies).isEmpty();
    assertThat(rack.events(Kind.CONTRADICTED)).singleElement().asString().startsWith("h2 ");
  }

  @Test
  void aHostThatSendsOneDatagramMoreIsNamed() {
    rack.started()
        .server("h3")
        .clockwork
        .received(
            new Step(
                Step.Kind.REQUEST,
                0,
                0,
                0,
                new Step.Seed(0, 0),
                far.ipv4(),
                1,
                7_000,
                Rack.bytes("watch")),
            new SteppedServer(new Clockwork()));

    assertThat(rack.ask("add")).hasSize(1);
    assertThat(rack.events(Kind.CONTRADICTED))
        .singleElement()
        .asString()
        .contains("h3 answered", "'(more from port 7000", "'(last from port 7000");
  }

  @Test
  void aSwitchWithoutTheOptionFeedsNoHostAndSaysSo() {
    rack.lacksOption = "S2"::equals;

    assertThat(rack.started().ask("add")).hasSize(1);
    assertThat(rack.server("h2").received).isZero();
    assertThat(rack.status("h2").reason()).contains("it lacks --deterministic");
    assertThat(rack.events(Kind.OPTION_DIFFERS)).singleElement().asString().startsWith("S2 ");
  }

  @Test
  void theRequestsOfAnEdgeWithoutTheOptionAreDroppedAndNamed() {
    rack.lacksOption = "W"::equals;

    assertThat(rack.started().ask("add")).isEmpty();
    assertThat(rack.events(Kind.OPTION_DIFFERS)).hasSize(3);
    assertThat(rack.status("h1").state()).isEqualTo(IN_STEP);
  }

  @Test
  void aLogFromBeforeTheOptionIsNotServed() {
    rack.lacksOption = _ -> true;
    rack.started().ask("add");

    rack.lacksOption = _ -> false;
    List.of("W", "S1", "S2", "S3").forEach(name -> rack.node(name).start());

    assertThat(rack.ask("add")).isEmpty();
    assertThat(rack.ticks).isZero();
    assertThat(rack.status("h1").reason()).contains("the packet log was begun without");
  }

  @Test
  void aBusyServerGetsEachTickAtItsTimer() {
    rack.started().ask("every 10");
    rack.run(60_000);
    int before = rack.ticks;
    rack.run(10_000);
    assertThat(rack.ticks - before).as("while it is idle").isLessThan(10);

    List.of("h1", "h2", "h3").forEach(each -> rack.server(each).signs = StepReport.BUSY);
    rack.run(10_000);
    before = rack.ticks;
    rack.run(1_000);

    assertThat(rack.ticks - before).isBetween(99, 101);
    assertThat(rack.events).isEmpty();
  }
}
