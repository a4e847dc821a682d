package io.quorate.ovs.mininet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code tc} shows of a link, also of netem, which not every kernel has. */
final class ShapingTest {

  @Test
  void aLinkWithBandwidthDelayAndLoss() {
    String shown =
        """
        qdisc htb 5: root refcnt 3 r2q 10 default 0x1 direct_packets_stat 0 direct_qlen 1000
        qdisc netem 10: parent 5:1 limit 50 delay 2.5ms  1ms loss 0.5%
        class htb 5:1 root leaf 10: prio 0 rate 1500Kbit ceil 1500Kbit burst 15Kb cburst 1599b
        """;

    assertThat(Shaping.parse(shown))
        .isEqualTo(new Shaping(2_500_000, 1_000_000, 1_500_000, 1_599, 50, "0.5"));
    assertThat(Shaping.parse(shown).keys(2_700_000))
        .isEqualTo(
            ", latency: 1.5ms..3.5ms, bandwidth: 1.5Mbit/s, burst: 1599 bytes, queue: 50 frames,"
                + " loss: 0.5%");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          qdisc noqueue 0: root refcnt 2 | ''
          qdisc netem 10: root refcnt 3 limit 10 seed 7 | , bandwidth: unlimited, burst: 1 bytes, queue: 10 frames
          qdisc netem 10: root limit 1000 delay 1ms  3ms | , latency: 0s..2.666666ms, bandwidth: unlimited, burst: 1 bytes, queue: 1000 frames
          qdisc htb 5: root direct_qlen 500;class htb 5:1 root rate 1Mbit ceil 1Mbit burst 15Kb cburst 1600b | , bandwidth: 1Mbit/s, burst: 1600 bytes, queue: 500 frames
          qdisc tbf 5: root refcnt 3 rate 1Mbit burst 15000b lat 120ms | , bandwidth: 1Mbit/s, burst: 15000 bytes, queue: 234 frames
          class hfsc 5:1 parent 5: sc m1 0bit d 0us m2 1Mbit | , bandwidth: 1Mbit/s, burst: 1 bytes, queue: 1000 frames
          """)
  void eachDisciplineBecomesKeysOfAFabricFile(String shown, String keys) {
    assertThat(Shaping.parse(shown.replace(';', '\n')).keys(0)).isEqualTo(keys);
  }

  @Test
  void anAddedLinkIsShapedLikeTheDescribedOneExceptForWhatARelayDelays() {
    Link link =
        new Link(
            "l",
            "a",
            "b",
            new Latency.Uniform(3_000_000, 4_000_000),
            1_500_000,
            50,
            0.005,
            false,
            0,
            1_600);

    assertThat(Shaping.of(link, 1_000_000).script("q-a"))
        .isEqualTo(
            """
            tc qdisc add dev q-a root handle 5: htb default 1
            tc class add dev q-a parent 5: classid 5:1 htb rate 1500000bit burst 1600 cburst 1600
            tc qdisc add dev q-a parent 5:1 netem delay 2500us 500us loss 0.5% limit 50
            """);
  }

  @Test
  void aSlowQueueDoesNotLimitTheLink() {
    String shown =
        """
        class htb 1:1 parent 1:fffe prio 0 rate 12Kbit ceil 1Gbit burst 1563b cburst 1375b
        class htb 1:fffe root rate 1Gbit ceil 1Gbit burst 1375b cburst 1375b
        """;

    assertThat(Shaping.parse(shown)).isEqualTo(new Shaping(0, 0, 1_000_000_000, 1_375, 1_000, ""));
  }
}
