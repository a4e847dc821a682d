package io.quorate.fabric.export;

import static io.quorate.fabric.export.Collected.EXPORTER;
import static io.quorate.fabric.export.Messages.FRAME;
import static io.quorate.fabric.export.Messages.HOSTS;
import static io.quorate.fabric.export.Messages.WEB;
import static io.quorate.fabric.export.Messages.data;
import static io.quorate.fabric.export.Messages.encoded;
import static io.quorate.fabric.export.Messages.flows;
import static io.quorate.fabric.export.Messages.flows9;
import static io.quorate.fabric.export.Messages.hex;
import static io.quorate.fabric.export.Messages.ipfix;
import static io.quorate.fabric.export.Messages.netflow5;
import static io.quorate.fabric.export.Messages.netflow9;
import static io.quorate.fabric.export.Messages.options;
import static io.quorate.fabric.export.Messages.options9;
import static io.quorate.fabric.export.Messages.set;
import static io.quorate.fabric.export.Messages.sflow;
import static io.quorate.fabric.export.Messages.template;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.collector.Estimate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Templates, padding, duplicates and limits. */
final class DatagramsTest {
  private static final String ONE = WEB + "2=1 1=100 ";
  private static final Endpoint OTHER = new Endpoint("192.0.2.9", 40_000);

  private final Collected collected = new Collected();

  @Test
  void aDuplicateCountsOnce() {
    for (byte[] each :
        List.of(
            sflow(1, 1, FRAME),
            ipfix(1, 0, flows(256, ONE)),
            netflow5(0, 0),
            netflow9(1, 1, 2, flows9(256, ONE)))) {
      collected.send(each).send(each);
    }
    assertThat(collected.total()).isEqualTo("114 19200");
    assertThat(collected.count(Statistic.DUPLICATES)).isEqualTo(4);
    assertThat(collected.warnings()).isEmpty();
  }

  @Test
  void theSameNumberWithOtherContentOrFromAnotherExporterIsNoDuplicate() {
    collected.send(ipfix(1, 0, flows(256, ONE))).send(OTHER, ipfix(1, 0, flows(256, ONE)));
    assertThat(collected.send(ipfix(1, 0, flows(256, WEB + "2=1 1=101"))).total())
        .isEqualTo("3 301");
  }

  @Test
  void aListeningCollectorForgetsDatagramsAfterTwoSeconds() {
    collected.send(sflow(1, 1, FRAME)).collector.decoder().tick(1_000_000_000);
    collected.send(sflow(1, 1, FRAME)).collector.decoder().tick(2_000_000_000);
    assertThat(collected.send(sflow(1, 1, FRAME)).total()).isEqualTo("200 20000");
  }

  @Test
  void theMemoryOfDuplicatesIsBounded() {
    Duplicates duplicates = new Duplicates();
    byte[] datagram = netflow5(0, 0);
    for (int sender = 0; sender < 3 * Duplicates.GENERATION; sender++) {
      assertThat(duplicates.contains(sender, datagram, datagram.length)).isFalse();
    }
    assertThat(duplicates.contains(2 * Duplicates.GENERATION, datagram, datagram.length)).isTrue();
    assertThat(duplicates.contains(0, datagram, datagram.length)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 7, 1_200})
  void zerosAfterAMessageOrInASetArePadding(int bytes) {
    String zeros = "00".repeat(bytes);
    collected.send(hex(hex(ipfix(1, 0, flows(256, ONE))) + zeros));
    collected.send(
        ipfix(
            2,
            0,
            set(2, template(256, ONE).substring(8) + zeros),
            set(256, encoded(ONE) + zeros),
            zeros));
    collected.send(netflow9(1, 1, 2, flows9(256, ONE), zeros));
    collected.send(hex(hex(netflow5(0, 0)) + zeros)).send(hex(hex(sflow(1, 1, FRAME)) + zeros));
    String report = "34=1 312=100 315=~" + hex(FRAME);
    collected.send(ipfix(3, 0, template(256, report), set(256, encoded(report) + zeros)));
    assertThat(collected.total()).isEqualTo("116 19400");
    assertThat(collected.warnings()).isEmpty();
  }

  @Test
  void netflowMayHaveAnythingAfterItsRecords() {
    assertThat(collected.send(netflow9(1, 1, 2, flows9(256, ONE), "00323556")).total())
        .isEqualTo("1 100");
    assertThat(collected.send(netflow9(1, 2, 3, flows9(256, ONE), "00323556")).warnings())
        .containsExactly(Statistic.UNREADABLE_ENDS);
    assertThat(collected.total()).isEqualTo("2 200");
  }

  @ParameterizedTest
  @CsvSource({"ff, 1", "ff, 4", "41, 7", "0102, 4", "000a, 8", "000a, 30", "00020008, 1"})
  void spareBytesCostNoRecordInAnyFormat(String pattern, int times) {
    String spare = pattern.repeat(times);
    collected.send(hex(hex(ipfix(1, 0, flows(256, ONE))) + spare));
    collected.send(ipfix(2, 0, flows(256, ONE), spare));
    collected.send(netflow9(1, 1, 0, flows9(256, ONE), spare));
    collected.send(hex(hex(netflow5(0, 0)) + spare)).send(hex(hex(sflow(1, 1, FRAME)) + spare));
    assertThat(collected.total()).isEqualTo("115 19300");
    assertThat(collected.warnings()).isSubsetOf(Statistic.UNREADABLE_ENDS);
    assertThat(
            collected.count(Statistic.UNKNOWN_RECORDS) + collected.count(Statistic.UNREADABLE_ENDS))
        .isGreaterThanOrEqualTo(spare.length() < 8 ? 3 : 5);
  }

  @Test
  void netflowsOptionsTemplateNeedsNoPadding() {
    String options = set(1, "012c 0004 0008 00010004 00300004 00320002");
    collected.send(netflow9(0, 1, 2, options, data(300, "1=0 48=1 50/2=100")));
    assertThat(collected.send(netflow9(256, 1, 2, flows9(256, ONE + "48=1"))).total())
        .isEqualTo("100 10000");
  }

  @Test
  void aDatagramMayHaveSeveralMessages() {
    collected.send(hex(hex(ipfix(1, 0, flows(256, ONE))) + hex(ipfix(1, 1, data(256, ONE)))));
    assertThat(collected.total()).isEqualTo("2 200");
  }

  @Test
  void aTemplateMayBeLongOrHaveEmptyAndLongFields() {
    collected.send(flows(256, ONE)).send(flows(256, "210/1=1 ".repeat(260) + ONE));
    collected.send(flows(256, "0=# 82=~ 83=~" + "41".repeat(300) + " " + ONE));
    assertThat(collected.total()).isEqualTo("3 300");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0100 0009 00020004", "0100 0001 00020000"})
  void aRefusedTemplateWithdrawsTheOldOne(String template) {
    collected.send(flows(256, ONE)).send(set(2, template)).send(data(256, ONE));
    assertThat(collected.total()).isEqualTo("1 100");
    assertThat(collected.warnings())
        .contains(Statistic.REFUSED_TEMPLATES, Statistic.SETS_WITHOUT_TEMPLATE);
    assertThat(collected.send(flows(256, ONE)).total()).isEqualTo("2 200");
  }

  @Test
  void dataThatDoesNotFitItsTemplateIsTold() {
    collected.send(ipfix(1, 0, template(256, ONE), set(256, encoded(ONE) + "ffffff")));
    assertThat(collected.warnings()).isEmpty();
    collected.send(ipfix(1, 1, data(256, HOSTS + "2=1 1=100")));
    assertThat(collected.warnings()).containsExactly(Statistic.PARTIAL_RECORDS);
  }

  @Test
  void whatFollowsTheAnnouncedRecordsIsCounted() {
    collected.send(netflow9(1, 1, 2, flows9(256, ONE), "00323556"));
    collected.send(hex(hex(sflow(1, 1, FRAME)) + "00323556"));
    assertThat(collected.count(Statistic.UNKNOWN_RECORDS)).isEqualTo(2);
  }

  @Test
  void aWithdrawalOverUdpIsIgnored() {
    collected.send(template(256, ONE)).send(set(2, "0100 0000")).send(data(256, ONE));
    assertThat(collected.total()).isEqualTo("1 100");
  }

  @Test
  void templatesOfDomainsExportersAndFormatsAreApart() {
    collected.send(template(256, "2=0 1=0")).send(EXPORTER, 2, template(256, "1=0 2=0"));
    collected
        .send(OTHER, 1, template(256, "1=0 2=0"))
        .send(netflow9(1, 1, 2, flows9(256, "1=0 2=0")));
    assertThat(collected.send(data(256, "2=1 1=100")).total()).isEqualTo("1 100");
  }

  @Test
  void netflowDataWaitsForATemplateFromAnyPort() {
    collected.send(netflow9(1, 1, 1, data(256, ONE)));
    collected.send(new Endpoint(EXPORTER.address(), 9), netflow9(1, 2, 2, flows9(256, ONE)));
    assertThat(collected.total()).isEqualTo("2 200");
    assertThat(collected.warnings()).isEmpty();
  }

  @Test
  void netflow9NumbersDatagramsAndNetflow5Records() {
    collected
        .send(netflow9(1, 1, 3, flows9(256, ONE, ONE)))
        .send(netflow9(1, 4, 1, data(256, ONE)));
    collected.send(netflow5(0, 0)).send(netflow5(31, 0));
    assertThat(collected.count(Statistic.LOST_DATAGRAMS)).isEqualTo(2);
    assertThat(collected.count(Statistic.LOST_RECORDS)).isEqualTo(30);
  }

  @ParameterizedTest
  @ValueSource(strings = {"00000004 00000001", "0007 0001", "0001 0001"})
  void oldVersionsAreNotCalledMalformed(String start) {
    assertThat(collected.send(hex(start)).warnings())
        .containsExactly(Statistic.UNSUPPORTED_VERSIONS);
  }

  @Tag("long")
  @Test
  void anExporterPastItsLimitsDisplacesNothingOfAnother() {
    collected.send(template(256, ONE), options(300, "149=1 34=10"), data(257, ONE));
    String manyFields = template(256, "210/1=0 ".repeat(8_192));
    for (int domain = 0; domain <= Templates.FIELDS_EACH_MAX / 8_192; domain++) {
      collected.send(OTHER, domain, manyFields);
    }
    long templates = collected.count(Statistic.FORGOTTEN);
    String[] rates = new String[Rates.EACH_MAX];
    Arrays.setAll(rates, i -> "302=" + i + " 34=5");
    collected.send(OTHER, 1, options(300, rates));
    String large = set(999, "00".repeat(32_767) + "01");
    int sets = 2 * Templates.WAITING_BYTES_EACH_MAX / 32_768;
    for (int i = 0; i < sets; i++) {
      collected.send(OTHER, 1, large);
    }
    collected.send(OTHER, 1, template(999, "210=#" + "00".repeat(32_768)));

    assertThat(templates).isPositive().isLessThan(collected.count(Statistic.FORGOTTEN));
    assertThat(collected.send(template(257, ONE), data(256, ONE)).total()).isEqualTo("20 2000");
    assertThat(collected.count(Statistic.SETS_WITHOUT_TEMPLATE)).isBetween(sets / 2L, sets - 1L);
  }

  @Test
  void pastTheTotalLimitTheSilentExporterLoses() {
    List<Integer> evicted = new ArrayList<>();
    ExporterMap<Integer, Integer> map = new ExporterMap<>(10, 20, each -> each, evicted::add);
    map.put("a", 1, 7);
    map.put("b", 1, 8);
    map.put("a", 2, 3);
    map.put("c", 1, 5);
    map.put("a", 3, 4);
    assertThat(evicted).containsExactly(8, 7);
    assertThat(map.values()).containsExactly(5, 3, 4);
  }

  /** Repeat another seed with -Dseed=N. */
  @Tag("long")
  @Test
  void damagedDatagramsNeverThrowAndGiveFiniteFigures() {
    List<byte[]> originals =
        List.of(
            sflow(1, 1, hex("00".repeat(12) + "8847 00010140 00000000" + hex(FRAME))),
            netflow5(0, 100),
            netflow9(
                1,
                1,
                4,
                options9(300, "1=1 48=1 50=10"),
                flows9(256, WEB + "48=1 33002/2=0 233/1=2 231/8=9 232=7")),
            ipfix(
                1,
                0,
                options(300, "301=1 302=1 302=2"),
                options(301, "302=1 304/2=4 311=#3b800000"),
                flows(256, "301=1 315=~" + hex(FRAME))),
            ipfix(
                1,
                0,
                flows(
                    257,
                    HOSTS + "4/1=1 32/2=8 86/8=5 85/8=500 r86=1 r85=9 152/8=5 153/8=9 335=~41")),
            ipfix(1, 0, data(258, ONE)),
            ipfix(1, 0, template(258, ONE)));
    long seed = Long.getLong("seed", 1);
    SeededRandom random = new SeededRandom(seed);
    for (int i = 0; i < Integer.getInteger("tries", 14_000); i++) {
      byte[] damaged = DatagramDecoderTest.damaged(originals.get(i % originals.size()), random);
      collected.send(
          i % 11 == 0 ? Arrays.copyOf(damaged, random.nextInt(damaged.length)) : damaged);
    }
    Estimate seconds = collected.collector.seconds();
    assertThat(collected.collector.totals())
        .as("-Dtest=DatagramsTest -Dseed=%d", seed)
        .hasSizeGreaterThan(100)
        .allMatch(
            row -> isSound(row.traffic().packets().per(seconds)) && isSound(row.traffic().bytes()))
        .allMatch(row -> !row.key().flow().toString().isEmpty());
    assertThat(Statistic.values()).allMatch(each -> collected.count(each) >= 0);
  }

  private static boolean isSound(Estimate estimate) {
    return estimate.low() >= 0
        && estimate.value() <= estimate.high()
        && Double.isFinite(estimate.high());
  }
}
