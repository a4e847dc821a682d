package io.quorate.hosts.packetfeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.site.Site;
import org.junit.jupiter.api.Test;

/** A replay has ended at request 1,000, while the log had grown to 11,000. */
final class BacklogPaceTest {

  private static final long BEGUN_NS = 7 * Site.MS;

  private final BacklogPace pace = new BacklogPace();

  BacklogPaceTest() {
    pace.begin(1_000, 11_000, BEGUN_NS);
  }

  @Test
  void afterOneBurstAnIdleLogIsFedAtAFixedRate() {
    assertThat(pace.allowsNs(1_064, 11_000)).isEqualTo(BEGUN_NS);
    assertThat(pace.allowsNs(1_114, 11_000)).isEqualTo(BEGUN_NS + Site.MS);
  }

  @Test
  void eachNewRequestLetsTwoGoAtOnce() {
    assertThat(pace.allowsNs(3_064, 12_000)).isEqualTo(BEGUN_NS);
    assertThat(pace.allowsNs(3_065, 12_000)).isGreaterThan(BEGUN_NS);
  }

  @Test
  void aHostThatHasCaughtUpIsNotPacedAgain() {
    assertThat(pace.allowsNs(10_990, 11_000)).isLessThan(BEGUN_NS);
    assertThat(pace.allowsNs(10_991, 12_000)).isLessThan(BEGUN_NS);
  }
}
