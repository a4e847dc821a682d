package io.quorate.fabric.export;

import static io.quorate.fabric.export.Messages.FRAME;
import static io.quorate.fabric.export.Messages.FRAME_TEXT;
import static io.quorate.fabric.export.Messages.hex;
import static io.quorate.fabric.export.Messages.netflow5;
import static io.quorate.fabric.export.Messages.sflow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.collector.Estimate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Captures as tcpdump and Wireshark write them, and as they are damaged. */
final class CaptureReaderTest {
  private static final String IPV6_HOSTS =
      "20010db8" + "00".repeat(11) + "01" + "00".repeat(15) + "01";

  @TempDir private Path directory;
  private final Collected collected = new Collected();

  private static String udp(int port, byte[] datagram) {
    return "9c40%04x%04x0000%s".formatted(port, 8 + datagram.length, hex(datagram));
  }

  /** An IP packet with the bytes of a UDP datagram between two offsets. */
  private static String ip(int version, String udp, int from, int to) {
    String part = udp.substring(2 * from, 2 * to);
    int more = 2 * to < udp.length() ? 1 : 0;
    if (version == 4) {
      return "4500%04x0007%04x40110000c0000201c0000202%s"
          .formatted(20 + to - from, more << 13 | from / 8, part);
    }
    return from + more == 0
        ? "60000000%04x1140%s%s".formatted(to, IPV6_HOSTS, part)
        : "60000000%04x2c40%s1100%04x00000007%s"
            .formatted(8 + to - from, IPV6_HOSTS, from | more, part);
  }

  private static String ip(int version, String udp) {
    return ip(version, udp, 0, udp.length() / 2);
  }

  private static String sample(int sequence) {
    return ip(4, udp(6343, sflow(sequence, 1, FRAME)));
  }

  private static byte[] pcap(int linkType, String... packets) {
    StringBuilder file =
        new StringBuilder("a1b2c3d4 00020004 00000000 00000000 00040000 %08x".formatted(linkType));
    for (String each : packets) {
      file.append(
          "00000001 00000000 %08x %08x %s".formatted(hex(each).length, hex(each).length, each));
    }
    return hex(file.toString());
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (GZIPOutputStream zip = new GZIPOutputStream(out)) {
      zip.write(bytes);
    }
    return out.toByteArray();
  }

  /** Three samples, and interface statistics that span five seconds. */
  private static byte[] pcapng() {
    StringBuilder file = new StringBuilder(block(0x0a0d0d0a, "1a2b3c4d 00010000 ffffffffffffffff"));
    file.append(block(1, "00e40000 00040000"));
    for (int i = 1; i <= 3; i++) {
      file.append(packetBlock(0, i, sample(i)));
    }
    String times = "00020008 %016x 00030008 %016x 00000000".formatted(0, 5_000_000);
    return hex(file + block(5, "00000000 %016x %s".formatted(5_000_000, times)));
  }

  private Collected read(byte[] capture) throws IOException {
    Path file = Files.write(directory.resolve("capture"), capture);
    CaptureReader.read(file, collected.collector, collected.collector.decoder().statistics());
    return collected;
  }

  @ParameterizedTest
  @CsvSource({
    "0, 4, 02000000",
    "1, 6, 000000000000 000000000000 8100 0005 86dd",
    "12, 4, ''",
    "101, 6, ''",
    "108, 4, 00000002",
    "113, 4, 0000 0304 0006 0000000000000000 0800",
    "113, 4, 0000 0304 0006 0000000000000000 8100 0005 0800",
    "228, 4, ''",
    "229, 6, ''",
    "276, 4, 0800 0000 00000001 0304 00 06 0000000000000000"
  })
  void everyLinkTypeIsRead(int linkType, int version, String header) throws IOException {
    assertThat(read(pcap(linkType, header + ip(version, udp(6343, sflow(1, 1, FRAME))))).flows())
        .containsExactly(FRAME_TEXT);
  }

  private static String block(int type, String body) {
    String padded = body + "00".repeat(-hex(body).length & 3);
    return "%08x %08x %s %2$08x".formatted(type, 12 + hex(padded).length, padded);
  }

  private static String packetBlock(int onInterface, long ticks, String packet) {
    return block(
        6, "%08x %016x %08x %3$08x %4$s".formatted(onInterface, ticks, hex(packet).length, packet));
  }

  @Test
  void eachInterfaceHasItsLinkTypeAndClock() throws IOException {
    read(
        hex(
            block(0x0a0d0d0a, "1a2b3c4d 00010000 ffffffffffffffff")
                + block(1, "00e4 0000 00040000")
                + block(1, "0000 0000 00040000 0009 0001 03000000 000e 0008 0000000000000064")
                + packetBlock(0, 101_000_000, sample(5))
                + packetBlock(1, 2_000, "02000000" + sample(6))));
    assertThat(collected.total()).isEqualTo("200 20000");
    assertThat(collected.collector.seconds()).isEqualTo(new Estimate(2, 1, 3));
  }

  @ParameterizedTest
  @CsvSource({"4, 0 1 2", "4, 2 0 1", "4, 0 0 1 1 2 2", "6, 0 1 2", "6, 1 2 2 0 0"})
  void fragmentsAreJoined(int version, String order) throws IOException {
    String udp = udp(6343, sflow(1, 10, FRAME));
    int[] edges = {0, 800, 1_600, udp.length() / 2};
    String[] packets =
        Arrays.stream(order.split(" "))
            .map(Integer::parseInt)
            .map(i -> ip(version, udp, edges[i], edges[i + 1]))
            .toArray(String[]::new);
    assertThat(read(pcap(101, packets)).total()).isEqualTo("1000 100000");
    assertThat(collected.warnings()).isEmpty();
  }

  @Test
  void aMissingFragmentIsToldAndNotTakenFromTheNextDatagram() throws IOException {
    String first = udp(6343, sflow(1, 10, FRAME));
    String second = udp(6343, sflow(2, 10, FRAME));
    read(
        pcap(
            101,
            ip(4, first, 0, 800),
            ip(4, second, 0, 800),
            ip(4, second, 800, second.length() / 2)));
    assertThat(collected.total()).isEqualTo("1000 100000");
    assertThat(collected.count(Statistic.INCOMPLETE_DATAGRAMS)).isEqualTo(1);
  }

  @Test
  void waitingFragmentsAreBounded() {
    List<Cursor> abandoned = new ArrayList<>();
    Fragments fragments = new Fragments(abandoned::add);
    for (int id = 0; id < Fragments.EACH_MAX + 3; id++) {
      fragments.add(
          0, "192.0.2.1", new Fragments.Key(FlowId.ANY.source(), id), 0, new byte[8], false);
    }
    assertThat(abandoned).hasSize(3);
  }

  @Test
  void aCutCaptureGivesWhatItHas() throws IOException {
    byte[] whole = pcap(228, sample(1), sample(2), sample(3));
    assertThat(read(Arrays.copyOf(whole, whole.length - 50)).total()).isEqualTo("200 20000");
    assertThat(collected.warnings()).containsExactly(Statistic.CUT_CAPTURES);
  }

  @Test
  void soDoesACutPcapng() throws IOException {
    byte[] whole = pcapng();
    assertThat(read(Arrays.copyOf(whole, whole.length - 100)).total()).isEqualTo("200 20000");
    assertThat(collected.warnings()).containsExactly(Statistic.CUT_CAPTURES);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void gzipIsReadEvenIfItsEndIsMissing(int missing) throws IOException {
    byte[] whole = gzip(pcapng());
    assertThat(read(Arrays.copyOf(whole, whole.length - missing)).total()).isEqualTo("300 30000");
    assertThat(collected.count(Statistic.CUT_CAPTURES)).isEqualTo(Math.min(1, missing));
    assertThat(collected.collector.seconds()).isEqualTo(Estimate.exactly(5));
  }

  @Test
  void whatIsNotReadIsCountedByKind() throws IOException {
    read(
        pcap(
            228,
            ip(4, udp(53, new byte[20])),
            "4500",
            sample(1).substring(0, 200),
            ip(4, udp(6343, new byte[3]))));
    read(pcap(127, "00"));
    assertThat(
            List.of(
                Statistic.OTHER_PACKETS,
                Statistic.CUT_DATAGRAMS,
                Statistic.MALFORMED,
                Statistic.UNKNOWN_LINK_TYPE))
        .map(collected::count)
        .containsExactly(2L, 1L, 2L, 1L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a1b2c3d4 0002", "1f8b 0000", "0a0d0d0a ffffffff 1a2b3c4d", "3c3f786d6c20"})
  void otherFilesAreRefused(String content) {
    assertThatThrownBy(() -> read(hex(content)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("is not a capture");
  }

  /** Repeat another seed with -Dseed=N. */
  @Tag("long")
  @Test
  void damagedCapturesAreReadOrRefused() throws IOException {
    String udp = udp(2055, netflow5(0, 0));
    List<byte[]> originals =
        List.of(
            pcapng(),
            gzip(pcap(228, sample(1))),
            pcap(
                101, ip(4, udp, 0, 40), ip(4, udp, 40, 80), ip(6, udp, 40, 80), ip(6, udp, 0, 40)));
    long seed = Long.getLong("seed", 1);
    SeededRandom random = new SeededRandom(seed);
    int refused = 0;
    for (int i = 0; i < Integer.getInteger("tries", 900); i++) {
      try {
        read(DatagramDecoderTest.damaged(originals.get(i % 3), random));
      } catch (BadFile e) {
        refused++;
      }
    }
    assertThat(
            List.of(
                (long) refused,
                collected.count(Statistic.CUT_CAPTURES),
                collected.count(Statistic.FLOW_SAMPLES)))
        .as("-Dtest=CaptureReaderTest -Dseed=%d", seed)
        .allMatch(each -> each > 0);
  }
}
