package io.quorate.ovs.mininet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which traffic control keeps the order of frames, by the lines that {@code tc} prints. */
final class QueueOrderTest {

  private static String disorder(boolean isSteered, String lines) {
    QueueOrder order = new QueueOrder(isSteered);
    return Stream.of(lines.split(";", -1))
        .flatMap(each -> order.disorderIn(each).stream())
        .findFirst()
        .orElse("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          qdisc noqueue 0: root refcnt 2;qdisc clsact ffff: parent ffff:fff1 | ""
          qdisc htb 5: root refcnt 3 r2q 10;qdisc netem 10: parent 5:1 limit 50 delay 2.5ms loss 1% | ""
          qdisc hfsc 5: root refcnt 3 default 1;qdisc red 6: parent 5:1 limit 1000000b ecn | ""
          qdisc tbf 5: root refcnt 3 rate 1Mbit burst 15000b lat 120ms | ""
          qdisc netem 10: root limit 1000 delay 1ms  100us | jitter
          qdisc netem 10: root limit 1000 delay 1ms reorder 25% gap 1 | netem's option reorder
          qdisc netem 10: root limit 1000 duplicate 1% | netem's option duplicate
          qdisc htb 5: root refcnt 3;qdisc fq_codel 6: parent 5:1 limit 10240p | the queueing discipline fq_codel
          filter protocol ip pref 1 u32 chain 0 | a filter that sorts frames into queues
          added filter dev a parent 5: protocol ip pref 1 u32 | a filter that sorts frames into queues
          added filter dev a egress protocol all pref 81 u32 | ""
          added filter dev a parent ffff: protocol all pref 1 u32 | ""
          deleted filter dev a parent 5: protocol ip pref 1 u32 | ""
          qdisc netem 10: root limit 9 delay 2ms;qdisc netem 10: dev a root limit 9 delay 3ms | ""
          qdisc netem 10: root limit 9 delay 2ms;qdisc netem 10: dev a root limit 9 delay 1ms | a delay that was shortened in place
          qdisc netem 10: parent 5:1 limit 9 delay 2ms;deleted qdisc htb 5: dev a root refcnt 3;added qdisc netem 10: dev a root limit 9 delay 1ms | ""
          """)
  void namesWhatReorders(String lines, String cause) {
    assertThat(disorder(true, lines)).isEqualTo(cause);
  }

  @Test
  void withoutSteeringOnlyALinkWithoutAQueueKeepsItsOrder() {
    assertThat(disorder(false, "qdisc noqueue 0: root refcnt 2")).isEmpty();
    assertThat(disorder(false, "qdisc htb 5: root refcnt 3")).contains("htb", "rps_cpus");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"0|1", "5|20", "31|80000000", "33|2,00000000"})
  void aProcessorIsOneBitOfAMask(int processor, String mask) {
    assertThat(ReceiveSteering.mask(processor)).isEqualTo(mask);
  }
}
