package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Service hosts that fail, or whose switches do. A fine run ends with all of them in step. */
final class HostStoriesTest {

  private static Fabric withWindow(int slots) {
    return TestFabrics.changed("wan-three", "  tick: 1ms", "  tick: 1ms\n  window: " + slots);
  }

  @Tag("slow")
  @Test
  void eachSwitchIsOffForLongerThanItsWindowAndNoHostIsLost() {
    RunResult run =
        scenario(withWindow(64))
            .at("20ms", "crash: S3", "for: 200ms")
            .at("300ms", "crash: S2", "for: 400ms")
            .isFine();

    assertThat(run.count(Figure.SNAPSHOTS)).isPositive();
    assertThat(run.count(Figure.HOSTS_GIVEN_UP)).isZero();
    assertThat(run.count(Figure.HOSTS_MISSED)).isZero();
  }

  @Test
  void aHostWithALossyLinkComesBack() {
    RunResult run =
        scenario("wan-three")
            .at("100ms", "loss: {link: h5-S2, probability: 50%}", "for: 100ms")
            .isFine();

    assertThat(run.count(Figure.HOSTS_BACK)).isPositive();
  }

  @Tag("slow")
  @Test
  void aServerThatRestartsEmptyIsNotBlamedForItsFirstReplies() {
    RunResult run = scenario("wan-three").at("101ms", "reboot: h1").isFine();

    assertThat(run.troubles()).isEmpty();
    assertThat(run.count(Figure.HOSTS_RESTARTED)).isEqualTo(1);
    assertThat(run.count(Figure.HOSTS_BACK)).isEqualTo(1);
  }

  @Test
  void afterAHistoryLongerThanTheLogAHostGoesOnFromASavedState() {
    RunResult run = scenario(withWindow(4)).at("400ms", "crash: h1", "for: 150ms").isFine();

    assertThat(run.count(Figure.HOSTS_SAVED)).isPositive();
    assertThat(run.count(Figure.HOSTS_GIVEN_UP)).isZero();
    assertThat(run.count(Figure.HOSTS_BACK)).isEqualTo(1);
  }
}
