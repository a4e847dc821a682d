package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class KernelCountersTest {

  private static final String DEVICES =
      """
      Inter-|   Receive                                                |  Transmit
       face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
          lo:     100       1    0    0    0     0          0         0      100       1    0    0    0     0       0          0
      s1-eth2:123456789012 20    0    5    0     0          0         0     3000      30    0    7    0     0       0          0
      """;

  private static final String SOCKETS =
      """
      Netid State  Recv-Q Send-Q Local Address:Port    Peer Address:Port
      p_raw UNCONN 0      0                  *:s1-eth2             *     \tskmem:(r0,rb212992,t0,tb212992,f0,w0,o88,bl0,d41)
      p_raw UNCONN 0      0                  *:s1-eth3             *
      \t skmem:(r0,rb212992,t0,tb212992,f0,w0,o88,bl0,d2)
      """;

  private static final String QUEUES =
      """
      qdisc htb 5: dev s1-eth2 root refcnt 3 r2q 10 default 0x1 direct_packets_stat 0 direct_qlen 1000
       Sent 900 bytes 10 pkt (dropped 12, overlimits 3 requeues 0)
       backlog 0b 0p requeues 0
      qdisc pfifo 10: dev s1-eth2 parent 5:1 limit 5p
       Sent 900 bytes 10 pkt (dropped 12, overlimits 0 requeues 0)
      """;

  private static final String PROTOCOLS =
      """
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors
      Udp: 10 1 4 10 3 0
      UdpLite: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors
      UdpLite: 0 0 0 0 9 0
      """;

  @Test
  void eachTextGivesItsDrops() {
    assertThat(KernelCounters.unsent(DEVICES)).isEqualTo(Map.of("lo", 0L, "s1-eth2", 7L));
    assertThat(KernelCounters.unread(SOCKETS)).isEqualTo(Map.of("s1-eth2", 41L, "s1-eth3", 2L));
    assertThat(KernelCounters.shaped(QUEUES)).isEqualTo(Map.of("s1-eth2", 12L));
    assertThat(KernelCounters.udp(PROTOCOLS, "RcvbufErrors")).isEqualTo(3);
    assertThat(KernelCounters.udp(PROTOCOLS, "InCsumErrors")).isZero();
  }

  @Test
  void damagedTextsGiveNoNegativeCountAndNoException() {
    Random random = new Random(1);
    String pieces = " :\n(),d9-";
    for (int round = 0; round < 2_000; round++) {
      StringBuilder text =
          new StringBuilder(List.of(DEVICES, SOCKETS, QUEUES, PROTOCOLS).get(round % 4));
      for (int change = 0; change < 5; change++) {
        int at = random.nextInt(text.length());
        String piece = pieces.charAt(random.nextInt(pieces.length())) + "";
        text.replace(at, at + random.nextInt(9), piece.repeat(1 + random.nextInt(30)));
      }
      String damaged = text.toString();
      for (Map<String, Long> each :
          List.of(
              KernelCounters.unsent(damaged),
              KernelCounters.unread(damaged),
              KernelCounters.shaped(damaged))) {
        assertThat(each.values()).allMatch(count -> count >= 0);
      }
      assertThat(KernelCounters.udp(damaged, "RcvbufErrors")).isNotNegative();
    }
  }
}
