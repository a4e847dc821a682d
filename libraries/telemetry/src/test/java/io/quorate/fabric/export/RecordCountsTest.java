package io.quorate.fabric.export;

import static io.quorate.fabric.export.Messages.FRAME;
import static io.quorate.fabric.export.Messages.FRAME_TEXT;
import static io.quorate.fabric.export.Messages.HOSTS;
import static io.quorate.fabric.export.Messages.REPLY_TEXT;
import static io.quorate.fabric.export.Messages.WEB;
import static io.quorate.fabric.export.Messages.WEB_TEXT;
import static io.quorate.fabric.export.Messages.flows;
import static io.quorate.fabric.export.Messages.flows9;
import static io.quorate.fabric.export.Messages.hex;
import static io.quorate.fabric.export.Messages.netflow9;
import static io.quorate.fabric.export.Messages.options;
import static io.quorate.fabric.export.Messages.sflow;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which traffic a record stands for. */
final class RecordCountsTest {
  private final Collected collected = new Collected();

  @ParameterizedTest
  @CsvSource({
    "2=10 1=5000, 10 5000, IP",
    "1/8=5000 2/1=10, 10 5000, IP",
    "85=90000 86=100, 100 90000, IP",
    "171=90000 172=100, 100 90000, IP",
    "23=30000 24=20, 20 30000, IP",
    "1=0 2=0 23=30000 24=20, 20 30000, IP",
    "1=100 2=1 23=104 24=1, 1 100, IP",
    "85=900 86=9 1=100 2=1, 1 100, IP",
    "1=100 352=114 2=1, 1 114, FRAME",
    "353=114 431=1, 1 114, FRAME",
    "298=2 231=300, 2 300, PAYLOAD",
    "1=1000 2=5 231=300 232=500 298=2 299=3, 5 1000, IP",
    "1=5000, 0? 5000, IP",
    "2=10, 10 0?, IP",
    "34=1 224=1400, 1 1400, IP",
    "34=1 312=1414, 1 1414, FRAME"
  })
  void oneKindOfCountIsTaken(String counts, String total, Sample.Layer layer) {
    assertThat(collected.send(flows(256, WEB + counts)).total()).isEqualTo(total);
    assertThat(collected.keys()).singleElement().extracting(Sample.Key::layer).isEqualTo(layer);
    assertThat(collected.count(Statistic.RECORDS_WITH_ONE_COUNT))
        .isEqualTo(total.contains("?") ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2=10 1=800 r2=700 r1=1000000",
        "86=10 85=800 r86=700 r85=1000000",
        "298=10 231=800 299=700 232=1000000"
      })
  void aBiflowIsTwoRows(String counts) {
    assertThat(collected.send(flows(256, WEB + counts)).total()).isEqualTo("710 1000800");
    assertThat(collected.flows()).containsExactly(REPLY_TEXT, WEB_TEXT);
  }

  @Test
  void aDirectionWithoutTrafficIsNoRow() {
    collected.send(flows(256, WEB + "2=0 1=0 r2=7 r1=700"));
    assertThat(collected.flows()).containsExactly(REPLY_TEXT);
  }

  @Test
  void anEventIsNoPacket() {
    collected.send(flows(256, WEB + "230/1=4", WEB + "230/1=5"), flows(257, WEB + "2=10 1=5000"));
    assertThat(collected.total()).isEqualTo("10 5000");
    assertThat(collected.count(Statistic.RECORDS_WITHOUT_COUNTS)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "86=10 85=100 136=2; 86=25 85=250 136=2; 86=30 85=300 136=3, 30 300",
    "86=10 85=100 136=3; 86=25 85=250 136=3, 35 350",
    "86=10 85=100; 86=25 85=250; 86=3 85=30, 28 280",
    "86=10 85=100 150=1; 86=25 85=250 150=2, 35 350",
    "86=25 85=250 150=1; 86=10 85=100 150=1, 25 250",
    "86=10 85=100 148=1; 86=25 85=250 148=2; 86=12 85=120 148=1, 37 370",
    "86=1 85=10 r86=2 r85=20; 86=1 85=10 r86=5 r85=50, 6 60"
  })
  void theTotalsOfALongFlowCountOnce(String reports, String total) {
    for (String each : reports.split(";", -1)) {
      collected.send(flows(256, WEB + each));
    }
    assertThat(collected.total()).isEqualTo(total);
  }

  @ParameterizedTest
  @ValueSource(strings = {"16=", "44=", "234=", "351/8=", "61=1 14="})
  void furtherKeysTellTheTotalsOfFlowsApart(String key) {
    String flow = WEB + "150=1 86=10 85=100 17=7 " + key;
    assertThat(collected.send(flows(256, flow + 1, flow + 2, flow + 1)).total())
        .isEqualTo("20 200");
  }

  @ParameterizedTest
  @CsvSource({
    "86=10 85=100; 86=10 85=100, 10 100, 1",
    "86=10 85=100 136=2; 86=12 85=120 136=2, 12 120, 0",
    "86=10 85=100 150=1 136=3; 86=12 85=120 150=1 136=3, 12 120, 1",
    "86=25 85=250 150=1 151=9; 86=10 85=100 150=1 151=5, 25 250, 0",
    "86=25 85=250 150=1 151=5; 86=10 85=100 150=1 151=9, 35 350, 1",
    "86=3000000 85=4000000000 150=1; 86=4000000 85=705032704 150=1, 4000000 5000000000, 1"
  })
  void totalsThatMayBeOfTwoFlowsAreTold(String reports, String total, int ambiguous) {
    theTotalsOfALongFlowCountOnce(reports, total);
    assertThat(collected.count(Statistic.AMBIGUOUS_TOTALS)).isEqualTo(ambiguous);
  }

  @Test
  void aFirewallsTeardownRepeatsItsUpdates() {
    String event = WEB + "148=9 33002/2=0 233/1=";
    collected.send(
        netflow9(
            0,
            1,
            4,
            flows9(
                256,
                event + "5 231=2557 232=1117",
                event + "5 231=31 232=0",
                event + "2 231=2600 232=1117")));
    assertThat(collected.total()).isEqualTo("0? 3717");
  }

  @Test
  void aPacketReportHasItsFlowInItsSection() {
    String frame = hex(FRAME);
    collected.send(
        options(300, "149=1 34=1000"),
        flows(256, "312/2=1514 315=~" + frame, "312/2=314 315=~" + frame));
    assertThat(collected.total()).isEqualTo("2000 1828000");
    assertThat(collected.flows()).containsExactly(FRAME_TEXT);
  }

  @ParameterizedTest
  @CsvSource({"315, 0", "313, 14"})
  void withoutASizeTheIpHeaderGivesTheBytes(int element, int from) {
    collected.send(
        flows(256, "34=10 " + element + "=~" + hex(Arrays.copyOfRange(FRAME, from, 42))));
    assertThat(collected.total()).isEqualTo("10 860");
    assertThat(collected.flows()).containsExactly(FRAME_TEXT);
  }

  @ParameterizedTest
  @CsvSource({
    "4=1 7=0 11=2048, icmp, ' type 8 code 0'",
    "4=1 7=3 11=1, icmp, ' type 3 code 1'",
    "4=1 11=0 32=771, icmp, ' type 3 code 3'",
    "4=1 11=771 32=0, icmp, ' type 3 code 3'",
    "4=1 7=0 11=17549 176=0 177=0, icmp, ' type 0 code 0'",
    "4=58 139=32768, icmp6, ' type 128 code 0'",
    "4=1, icmp, ''",
    "4=50 7=1 11=2, ip/50, ''"
  })
  void icmpRowsHaveTypeAndCode(String fields, String protocol, String suffix) {
    collected.send(flows(256, HOSTS + fields + " 2=1 1=84"));
    assertThat(collected.flows())
        .containsExactly(protocol + " 198.51.100.1 > 203.0.113.1" + suffix);
  }

  @Test
  void portsOfAProtocolWithoutPortsMakeNoSecondRow() {
    collected.send(flows(256, HOSTS + "4=50 7=1 2=1 1=84", HOSTS + "4=50 7=2 2=1 1=84"));
    assertThat(collected.flows()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "8847 00010140",
        "8100 0005 8847 00010040 00020140",
        "8847 00010140 00000000 000000000002 000000000001 8100 0005 0800",
        "8847 00010140 000000000002 000000000001 0800",
        "8864 1100 0001 0058 0021"
      })
  void labelsAndTagsShowTheFlowInside(String headers) {
    collected.send(sflow(1, 1, hex("00".repeat(12) + headers + hex(FRAME).substring(28))));
    assertThat(collected.flows()).containsExactly(FRAME_TEXT);
  }

  @Test
  void aSampledIcmpHeaderHasItsType() {
    byte[] frame = FRAME.clone();
    frame[23] = 1;
    frame[34] = 11;
    frame[35] = 1;
    assertThat(collected.send(sflow(1, 1, frame)).flows())
        .containsExactly("icmp 198.51.100.1 > 203.0.113.1 type 11 code 1");
  }

  @Test
  void aFieldOfAnImpossibleLengthIsCountedAndTheRestIsRead() {
    collected.send(flows(256, "27=#0001 " + WEB + "2=1 1=40"));
    assertThat(collected.total()).isEqualTo("1 40");
    assertThat(collected.warnings()).containsExactly(Statistic.UNREADABLE_FIELDS);
  }
}
