package io.quorate.fabric.export;

import static io.quorate.fabric.export.Messages.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Udp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Datagrams written by hand from the specifications, recorded ones, and damaged ones. */
final class DatagramDecoderTest {
  private static final Endpoint SENDER = new Endpoint("192.0.2.1", 5000);
  private static final byte[] FRAME = Udp.frame(2, 1, 0x0a000001, 0x0a000002, 5, 7, new byte[58]);

  /** Addresses, a shortened packet count, bytes, and an enterprise's field of variable length. */
  private static final String TEMPLATE =
      "0002 0020 0100 0005 00080004 000c0004 00020001 00010002 8002ffff 00000009";

  private static final String DATA = "0100 0014 0a000001 0a000002 03 012c 02abcd 0000";

  /** An IPv6 agent; an unknown sample; an expanded one with an unknown record and IPv4 data. */
  private static final String EXPANDED =
      """
      00000005 00000002 20010db8000000000000000000000001 00000000 00000001 00000000 00000002
      00009001 00000004 deadbeef
      00000003 0000005c 00000001 00000000 01000007 00000200 00000200 00000000
      00000000 00000001 00000001 00000101 00000002 00009001 00000000
      00000003 00000020 000005dc 00000006 0a000001 0a000002 00000050 00000400 00000000 00000000\
      """;

  private final List<Sample> samples = new ArrayList<>();
  private final DatagramDecoder decoder = new DatagramDecoder(samples::add);

  private static byte[] ipfix(int sequence, String sets) {
    return Messages.ipfix(7, sequence, sets);
  }

  private static byte[] sflow(int sequence, int drops) {
    return SflowEncoder.datagram(
        1,
        sequence,
        0,
        List.of(
            SflowEncoder.flowSample(
                new SflowEncoder.Source(1, sequence, 64, 0, drops),
                new SflowEncoder.Context("web", 0, 1, 2),
                FRAME,
                45),
            SflowEncoder.counterSample(1, sequence, List.of(CounterRecord.values()), Map.of())));
  }

  private void decode(byte[] datagram) {
    decoder.decode(SENDER, datagram, datagram.length);
  }

  private long count(Statistic statistic) {
    return decoder.statistics().get(statistic);
  }

  @ParameterizedTest
  @CsvSource({"sflow, true", "ipfix, false"})
  void everyRecordOfOpenVSwitchIsDecoded(String name, boolean hasCounters) throws IOException {
    recorded(name).forEach(this::decode);

    assertThat(samples)
        .map(each -> each.key().flow().toString())
        .hasSize(12)
        .containsOnly("udp 10.0.0.1:5 > 10.0.0.2:7");
    assertThat(count(Statistic.COUNTER_SAMPLES) > 0).isEqualTo(hasCounters);
    assertThat(
            count(Statistic.UNKNOWN_RECORDS)
                + count(Statistic.MALFORMED)
                + count(Statistic.SETS_WITHOUT_TEMPLATE))
        .isZero();
    assertThat(count(Statistic.LOST_DATAGRAMS) + count(Statistic.LOST_RECORDS)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"sflow, LOST_DATAGRAMS", "ipfix, LOST_RECORDS"})
  void aLostDatagramOfOpenVSwitchIsCounted(String name, Statistic lost) throws IOException {
    List<byte[]> datagrams = new ArrayList<>(recorded(name));
    datagrams.remove(datagrams.size() - 2);
    datagrams.forEach(this::decode);

    assertThat(count(lost)).isOne();
  }

  /** What {@code build/record-ovs} has collected for twelve equal frames. */
  private static List<byte[]> recorded(String name) throws IOException {
    Path root = Path.of(System.getProperty("quorate.root", "../.."));
    return Files.readAllLines(
            root.resolve("libraries/telemetry/src/test/recordings/" + name + ".jsonl"))
        .stream()
        .map(line -> hex(line.replaceFirst(".*\"(\\w+)\"}", "$1")))
        .toList();
  }

  @Test
  void anIpv6AgentWithExpandedAndUnknownSamples() {
    decode(hex(EXPANDED));

    FlowId flow = new FlowId(0x800, Bits128.of(0x0a000001), Bits128.of(0x0a000002), 6, 80, 1024);
    assertThat(samples)
        .containsExactly(
            new Sample(
                new Sample.Key(
                    "2001:db8::1", "source 0:16777223", flow, "ttl_exceeded", Sample.Layer.IP),
                1,
                1500,
                512));
    assertThat(count(Statistic.UNKNOWN_RECORDS)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "-2 -1 0 1, 0",
    "-2 1, 2",
    "2147483646 -2147483647, 2",
    "1 5 3 3 6, 2",
    "900 902 1 2 4, 2"
  })
  void lossesAreCountedAcrossWrapReorderingAndRestart(String sequence, int lost) {
    Stream.of(sequence.split(" ")).forEach(each -> decode(sflow(Integer.parseInt(each), 0)));
    assertThat(count(Statistic.LOST_DATAGRAMS)).isEqualTo(lost);
  }

  @Test
  void anAgentsDropsAreCountedAcrossTheirWrap() {
    decode(sflow(1, -2));
    decode(sflow(2, 3));
    assertThat(count(Statistic.AGENT_DROPS)).isEqualTo(5);
  }

  @Test
  void dataWaitsForItsTemplateAndOptionsGiveTheRate() {
    decode(ipfix(0, "0003 0012 0101 0002 0001 00950004 00220004  0101 000c 00000007 00000064"));
    decode(ipfix(1, DATA + DATA));
    assertThat(samples).isEmpty();
    assertThat(count(Statistic.SETS_WITHOUT_TEMPLATE)).isEqualTo(2);
    decode(ipfix(4, TEMPLATE + DATA));

    assertThat(samples)
        .hasSize(3)
        .allMatch(each -> each.packets() == 3 && each.bytes() == 300 && each.oneIn() == 100);
    assertThat(count(Statistic.SETS_WITHOUT_TEMPLATE)).isZero();
    assertThat(count(Statistic.LOST_RECORDS)).isEqualTo(1);
  }

  @Test
  void exportedIpfixReadsBack() {
    FlowId ipv6 =
        FlowId.of(
            hex(
                "00".repeat(12)
                    + "8100 0005 86dd 60000000 0010 0040"
                    + "00".repeat(15)
                    + "01"
                    + "00".repeat(15)
                    + "02 1100000000000000 00050007"));
    assertThat(ipv6).hasToString("udp [::1]:5 > [::2]:7");
    IpfixEncoder encoder = new IpfixEncoder();
    for (FlowId flow : List.of(ipv6, FlowId.of(FRAME), FlowId.of(Arp.request(1, 2, 3)))) {
      Sample sample =
          new Sample(
              new Sample.Key("10.1.1.1", "web", flow, "acl", Sample.Layer.FRAME), 1, 100, 1.6);
      decode(encoder.message(1, 2, sample, 0));
      assertThat(samples.getLast()).isEqualTo(sample);
    }
    assertThat(count(Statistic.LOST_RECORDS)).isZero();
  }

  @Test
  void aCutDatagramIsCountedAndChangesNothing() {
    byte[] whole = sflow(1, 0);
    for (int length = 0; length < whole.length; length++) {
      decoder.decode(SENDER, whole, length);
    }
    decode(ipfix(0, TEMPLATE + DATA + "0002 0020 0101 0005"));

    assertThat(count(Statistic.MALFORMED)).isEqualTo(whole.length + 1);
    assertThat(count(Statistic.TEMPLATES)).isZero();
    assertThat(samples).isEmpty();
  }

  @Tag("slow")
  @Test
  void damagedDatagramsNeverThrow() {
    List<byte[]> originals = List.of(sflow(1, 0), hex(EXPANDED), ipfix(0, TEMPLATE + DATA));
    SeededRandom random = new SeededRandom(1);
    for (int i = 0; i < 15_000; i++) {
      decode(damaged(originals.get(i % 3), random));
    }
    assertThat(count(Statistic.MALFORMED)).isBetween(1_000L, 14_000L);
    assertThat(samples)
        .allMatch(each ->
            each.oneIn() >= 1 && each.bytes() >= 0 && !each.key().flow().toString().isEmpty());
  }

  static byte[] damaged(byte[] original, SeededRandom random) {
    byte[] bytes = original.clone();
    for (int left = random.nextInt(4); left >= 0; left--) {
      bytes[random.nextInt(bytes.length)] =
          (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 6));
    }
    return bytes;
  }
}
