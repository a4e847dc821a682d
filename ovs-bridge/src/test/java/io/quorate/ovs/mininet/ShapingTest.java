package io.quorate.ovs.mininet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import org.junit.jupiter.api.Test;

/** What {@code tc} shows of a link, also of netem, which not every kernel has. */
final class ShapingTest {

  @Test
  void aLinkWithBandwidthDelayAndLoss() {
    String shown =
        """
        qdisc htb 5: root refcnt 3 r2q 10 default 0x1 direct_packets_stat 0 direct_qlen 1000
        qdisc netem 10: parent 5:1 limit 1000 delay 2.5ms  1ms loss 0.5%
        class htb 5:1 root leaf 10: prio 0 rate 1500Kbit ceil 1500Kbit burst 15Kb cburst 1599b
        """;

    assertThat(Shaping.parse(shown)).isEqualTo(new Shaping(2_500_000, 1_500_000, "0.5"));
  }

  @Test
  void anAddedLinkIsShapedLikeTheDescribedOneExceptForWhatARelayDelays() {
    Link link =
        new Link("l", "a", "b", new Latency.Constant(3_500_000), 1_500_000, 1, 0.005, false);

    assertThat(Shaping.of(link, 1_000_000).script("q-a"))
        .isEqualTo(
            """
            tc qdisc add dev q-a root handle 5: htb default 1
            tc class add dev q-a parent 5: classid 5:1 htb rate 1500000bit burst 15k
            tc qdisc add dev q-a parent 5:1 netem delay 2500us loss 0.5%
            """);
  }

  @Test
  void aSlowQueueDoesNotLimitTheLink() {
    String shown =
        """
        class htb 1:1 parent 1:fffe prio 0 rate 12Kbit ceil 1Gbit burst 1563b cburst 1375b
        class htb 1:fffe root rate 1Gbit ceil 1Gbit burst 1375b cburst 1375b
        """;

    assertThat(Shaping.parse(shown)).isEqualTo(new Shaping(0, 1_000_000_000, ""));
  }
}
