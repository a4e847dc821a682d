package io.quorate.ovs.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.Latency;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.link.DropReason;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The relay by a clock that the test drives. */
@Live
final class LinkRelayTest {

  private static final long MS = 1_000_000;
  private static final long SHORT_NS = 20_000;
  private static final Latency SHORT = new Latency.Constant(SHORT_NS);

  @Test
  void aFrameTakesAsLongAsTheDescriptionSays() {
    try (CableBench cable = new CableBench(new Latency.Constant(MS))) {
      assertThat(CableBench.times(cable.forth(500, 5_000))).hasSize(500).containsOnly(MS);
    }
  }

  @Test
  void byTheSystemsClockAFrameArrivesAndIsNotEarly() {
    try (CableBench cable = new CableBench(new Latency.Constant(30 * MS))) {
      cable.useRealTime();

      assertThat(cable.oneForth().tookNs()).isGreaterThanOrEqualTo(30 * MS);
    }
  }

  @Test
  void theWaitForTheRelayCountsTowardsTheLatencyUpToALimit() {
    try (CableBench cable =
        new CableBench(new Latency.Constant(30 * MS), 0, 256, 0, null, 5 * MS)) {
      // Linux begins to stamp frames a moment after a socket has asked for it.
      Patience.until("the wait does not count", () -> cable.dueInNsAfterWaiting(8 * MS) == 25 * MS);
    }
  }

  @Test
  void delaysAreDistributedAsTheDescriptionSays() {
    try (CableBench cable = new CableBench(new Latency.Uniform(5 * MS, 15 * MS))) {
      // So far apart that the order in which they were sent holds nobody back.
      long[] times = CableBench.times(cable.forth(1_000, 80));

      assertThat(times).hasSize(1_000);
      assertThat(times[0]).isBetween(5 * MS, 5_100_000L);
      assertThat(times[250]).isBetween(7 * MS, 8 * MS);
      assertThat(times[500]).isBetween(9_500_000L, 10_500_000L);
      assertThat(times[750]).isBetween(12 * MS, 13 * MS);
      assertThat(times[999]).isBetween(14_900_000L, 15 * MS);
    }
  }

  @Test
  void framesThatMustStayInOrderDoSoWhateverTheyDraw() {
    try (CableBench cable = new CableBench(new Latency.InOrder(new Latency.Uniform(0, 5 * MS)))) {
      List<CableBench.Got> got = cable.forth(5_000, 5_000);

      assertThat(got).hasSize(5_000);
      assertThat(cable.forth().kernelDrops()).isZero();
      assertThat(cable.forth().unsent()).isZero();
      assertThat(got).isSortedAccordingTo((x, y) -> Long.compare(x.number(), y.number()));
    }
  }

  @Test
  void lossTakesItsShareAndEndsWhenItIsTold() {
    try (CableBench cable = new CableBench(SHORT)) {
      long number = cable.faults.begin(new Fault.Loss("A-B", 0.2));
      List<CableBench.Got> got = cable.forth(5_000, 10_000);

      // Standard deviation 28 frames.
      assertThat(got).hasSizeBetween(3_850, 4_150);
      assertThat(cable.forth().dropped(DropReason.FAULT_LOSS)).isEqualTo(5_000 - got.size());
      cable.faults.end(number);
      assertThat(cable.forth(1_000, 10_000)).hasSize(1_000);
    }
  }

  @Test
  void aLinksOwnLossAndItsQueueAreTold() {
    try (CableBench cable = new CableBench(SHORT, 1_000_000, 4, 0.1, null)) {
      // A frame of 128 bytes takes 1.2 ms; four may wait.
      List<CableBench.Got> got = cable.forth(200, 10_000);

      LaneFigures figures = cable.forth();
      assertThat(figures.dropped(DropReason.QUEUE_FULL)).isGreaterThan(100);
      assertThat(figures.dropped(DropReason.LINK_LOSS)).isPositive();
      assertThat(figures.forwarded()).isEqualTo(got.size());
      assertThat(figures.received()).isEqualTo(200);
      assertThat(figures.inFlight()).isZero();
    }
  }

  @Test
  void aOneWayPartitionBlocksOneWay() {
    try (CableBench cable = new CableBench(SHORT)) {
      long number = cable.faults.begin(new Fault.Partition(List.of("B"), List.of("A"), true));

      assertThat(cable.forth(100, 5_000)).hasSize(100);
      assertThat(cable.back(100, 5_000)).isEmpty();
      assertThat(cable.back().dropped(DropReason.BLOCKED)).isEqualTo(100);
      cable.faults.end(number);
      assertThat(cable.back(100, 5_000)).hasSize(100);
    }
  }

  @Test
  void duplicatesAreFramesThatComeTwice() {
    try (CableBench cable = new CableBench(SHORT)) {
      cable.faults.begin(new Fault.Duplication("A-B", 0.3));
      List<CableBench.Got> got = cable.forth(2_000, 10_000);

      assertThat(got).hasSize(2_000 + (int) cable.forth().duplicated());
      assertThat(cable.forth().duplicated()).isBetween(510L, 690L);
      assertThat(got.stream().map(CableBench.Got::number).distinct()).hasSize(2_000);
    }
  }

  @Test
  void reorderedFramesAreOvertaken() {
    try (CableBench cable = new CableBench(SHORT)) {
      cable.faults.begin(new Fault.Reordering("A-B", 0.1, 2 * MS));
      List<CableBench.Got> got = cable.forth(2_000, 10_000);

      assertThat(got).hasSize(2_000);
      int overtaken = 0;
      for (int i = 1; i < got.size(); i++) {
        if (got.get(i).number() < got.get(i - 1).number()) {
          overtaken++;
        }
      }
      assertThat(cable.forth().reordered()).isBetween(140L, 260L);
      assertThat(overtaken).isGreaterThan(50);
    }
  }

  @Test
  void aCorruptedFrameHasOneWrongBit() {
    try (CableBench cable = new CableBench(SHORT)) {
      cable.faults.begin(new Fault.Corruption("A-B", 0.5));
      List<CableBench.Got> got = cable.forth(2_000, 10_000);

      long corrupted = cable.forth().corrupted();
      assertThat(corrupted).isBetween(900L, 1_100L);
      // A flipped header, number or time is not looked at.
      long seen = got.stream().filter(each -> !each.whole()).count();
      assertThat(seen).isBetween((long) (0.6 * corrupted), corrupted);
    }
  }

  @Test
  void aOneWayDelaySparesTheOtherDirection() {
    try (CableBench cable = new CableBench(SHORT)) {
      cable.faults.begin(new Fault.OneWayDelay("A-B", "B", "A", 3 * MS));

      assertThat(CableBench.times(cable.forth(100, 500))).containsOnly(SHORT_NS);
      assertThat(CableBench.times(cable.back(100, 500))).containsOnly(3 * MS + SHORT_NS);
    }
  }

  @Test
  void delaysAddUp() {
    try (CableBench cable = new CableBench(SHORT)) {
      cable.faults.begin(new Fault.Delay("A-B", 3 * MS));
      cable.faults.begin(new Fault.Delay("A-B", 4 * MS));

      assertThat(CableBench.times(cable.forth(100, 500))).containsOnly(7 * MS + SHORT_NS);
      cable.faults.healAll();
      assertThat(CableBench.times(cable.forth(100, 500))).containsOnly(SHORT_NS);
    }
  }

  @Test
  void aLinkThatIsDownHasNoCarrierAtEitherEndUntilTheLastFaultLetsGo() {
    try (CableBench cable = new CableBench(new Latency.Constant(MS))) {
      assertThat(cable.forth(10, 500)).hasSize(10);
      cable.useRealTime();
      long one = cable.faults.begin(new Fault.LinkDown("A-B"));
      long two = cable.faults.begin(new Fault.LinkDown("A-B"));

      for (String end : List.of("a", "b")) {
        Patience.until(
            end + " has a carrier",
            () -> cable.run("ip", "link", "show", end).contains("NO-CARRIER"));
      }
      assertThat(cable.probeForth()).isEmpty();
      cable.faults.end(one);
      assertThat(cable.run("ip", "link", "show", "a")).contains("NO-CARRIER");
      cable.faults.end(two);
      Patience.until(
          "a has no carrier", () -> !cable.run("ip", "link", "show", "a").contains("NO-CARRIER"));
      // The kernel takes an interface into use some time after its carrier is back.
      Patience.until("no frame passes forth", () -> !cable.probeForth().isEmpty());
      Patience.until("no frame passes back", () -> !cable.probeBack().isEmpty());
    }
  }

  @Test
  void whatStrikesNoLinkIsRefused() {
    try (CableBench cable = new CableBench(SHORT)) {
      assertThatThrownBy(() -> cable.faults.begin(new Fault.Crash("A")))
          .isInstanceOf(LinkException.class)
          .hasMessageContaining("crash A is not a link fault");
      assertThatThrownBy(() -> cable.faults.begin(new Fault.Loss("A-C", 0.5)))
          .isInstanceOf(LinkException.class)
          .hasMessage("no link is named A-C");
      assertThatThrownBy(() -> cable.faults.end(9)).isInstanceOf(LinkException.class);
      assertThat(cable.faults.active()).isEmpty();
    }
  }

  @Test
  void anIdleRelaySleeps() throws InterruptedException {
    try (CableBench cable = new CableBench(SHORT)) {
      cable.forth(100, 1_000);
      long before = relayCpuNs();
      Thread.sleep(500);

      assertThat(relayCpuNs() - before).isLessThan(20 * MS);
    }
  }

  private static long relayCpuNs() {
    var threads = ManagementFactory.getThreadMXBean();
    long id =
        Thread.getAllStackTraces().keySet().stream()
            .filter(each -> each.getName().equals("relay"))
            .findFirst()
            .orElseThrow()
            .threadId();
    return threads.getThreadCpuTime(id);
  }
}
