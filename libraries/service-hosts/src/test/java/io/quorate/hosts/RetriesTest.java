package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.RequestId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A retry runs once if the user has said where requests have their ids. */
class RetriesTest {

  private static Rack withRequestIds() {
    Rack rack = new Rack("majority", Programs::counterWithIds);
    rack.requestId = RequestId.parse("memcached");
    return rack.started();
  }

  @Test
  void aRetryGetsTheFirstReplyAgainAndRunsOnce() {
    Rack rack = withRequestIds();
    rack.send("01add");
    rack.send("01add");
    rack.send("02add");
    rack.send("03parts 2");
    rack.run(10);

    assertThat(rack.replies).containsExactly("01=1", "01=1", "02=2", "03=2.0", "03=2.1");
    assertThat(rack.ask("01add")).containsExactly("01=1");
    assertThat(rack.ask("03parts 2")).containsExactly("03=2.0", "03=2.1");
  }

  @Test
  void aRetryGetsItsReplyAfterAMegabyteOfOtherRequests() {
    Rack rack = withRequestIds();
    rack.ask("01add");
    for (int i = 0; i < 1_000; i++) {
      rack.send("02" + i + "x".repeat(1_000));
      rack.run(1);
    }

    assertThat(rack.ask("01add")).containsExactly("01=1");
  }

  @Test
  void oneSlowLookServesManyRetries() {
    Rack rack = withRequestIds();
    rack.ask("00add");
    rack.hasQuickCheck = false;
    rack.lookDelayNs = 20 * Rack.MS;
    for (int id = 10; id < 30; id++) {
      rack.send(id + "add");
      rack.send(id + "add");
    }
    rack.run(100);

    assertThat(rack.replies).endsWith("28=20", "28=20", "29=21", "29=21");
  }

  @Test
  void theSameIdIsANewRequestFromAnotherPortWithOtherContentOrMuchLater() {
    Rack rack = withRequestIds();
    rack.ask("01add");

    rack.send(4_001, "01add");
    rack.run(10);
    assertThat(rack.ask("01add ")).containsExactly("01=3");
    rack.run(31_000);
    assertThat(rack.ask("01add ")).containsExactly("01=4");
  }

  @Test
  void aRetryIsKnownAfterRestartsAndAnsweredWhileMostSwitchesHaveTheFirstReply() {
    Rack rack = withRequestIds();
    rack.ask("01add");
    rack.node("S1").start();

    assertThat(rack.ask("01add")).containsExactly("01=1");
    rack.node("S3").start();
    assertThat(rack.ask("01add")).isEmpty();
    assertThat(rack.ask("02get")).containsExactly("02=1");
  }

  @Test
  void aRetryThatAReplayAnswersIsNotRememberedAsTheReplyToAnotherRequest() {
    Rack rack = withRequestIds();
    List.of("01add", "02add").forEach(rack::ask);
    rack.node("S1").start();
    rack.server("h3").restart();
    rack.run(1_000);
    assertThat(rack.ask("01add")).containsExactly("01=1");

    rack.server("h1").restart();
    rack.run(15_000);

    assertThat(rack.status("h1").hasAll()).isTrue();
  }

  @Test
  void aReplyNeedNotRepeatTheRequestsId() {
    Rack rack = new Rack("majority", Programs::counter);
    rack.requestId = RequestId.parse("4:2");
    rack.started();

    List.of("add 01", "add 02", "add 01", "add 03").forEach(rack::send);
    rack.run(10);

    assertThat(rack.replies).containsExactly("=1", "=2", "=1", "=3");
  }
}
