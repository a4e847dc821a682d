package io.quorate.fabric.export;

import static io.quorate.fabric.export.Collected.EXPORTER;
import static io.quorate.fabric.export.Messages.FRAME;
import static io.quorate.fabric.export.Messages.WEB;
import static io.quorate.fabric.export.Messages.WEB_TEXT;
import static io.quorate.fabric.export.Messages.data;
import static io.quorate.fabric.export.Messages.flows;
import static io.quorate.fabric.export.Messages.flows9;
import static io.quorate.fabric.export.Messages.netflow5;
import static io.quorate.fabric.export.Messages.netflow9;
import static io.quorate.fabric.export.Messages.options;
import static io.quorate.fabric.export.Messages.options9;
import static io.quorate.fabric.export.Messages.set;
import static io.quorate.fabric.export.Messages.sflow;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.collector.Estimate;
import io.quorate.fabric.collector.Estimator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which sampling rate holds for a record. */
final class RatesTest {
  private static final String ONE = WEB + "2=1 1=100 ";
  private static final Endpoint OTHER_PORT = new Endpoint(EXPORTER.address(), 40_001);

  private final Collected collected = new Collected();

  @ParameterizedTest
  @CsvSource({
    "34=256, 256 25600",
    "49/1=2 50=256, 256 25600",
    "304/2=1 305=2 306=510, 256 25600",
    "304/2=2 307=100 308=900, 10 1000",
    "304/2=3 309=1 310=256 305=256, 256 25600",
    "305=256 310=256 309=1, 256 25600",
    "304/2=4 311=#3f70000000000000, 256 25600",
    "311=#3b800000, 256 25600",
    "390/2=1 396=1 397=19, 20 2000",
    "34=0, 1 100",
    "304/2=5, 1 100",
    "304/2=6, 1? 100?",
    "309=0 310=256, 1? 100?"
  })
  void everyWayToStateARate(String rate, String total) {
    assertThat(collected.send(options(300, "302=1 " + rate), flows(256, ONE + "302=1")).total())
        .isEqualTo(total);
  }

  @Test
  void aRecordsOwnRateComesFirst() {
    assertThat(collected.send(options(300, "149=1 34=10"), flows(256, ONE + "34=7")).total())
        .isEqualTo("7 700");
  }

  @Test
  void optionsMayComeFromAnotherPortButNotFromAnotherAddress() {
    collected.send(OTHER_PORT, 1, options(300, "144=2 34=1000"));
    collected.send(new Endpoint("192.0.2.9", EXPORTER.port()), 1, options(300, "144=2 34=5"));
    assertThat(collected.send(flows(256, ONE)).total()).isEqualTo("1000 100000");
  }

  @Test
  void netflowsOptionsDoNotHoldForIpfix() {
    collected.send(netflow9(1, 1, 2, options9(300, "1=0 34=100")));
    assertThat(collected.send(flows(256, ONE)).total()).isEqualTo("1 100");
  }

  @Test
  void twoProcessesOfOneHostKeepTheirOwnRates() {
    collected.send(options(300, "149=1 34=10")).send(OTHER_PORT, 1, options(300, "149=1 34=1000"));
    collected.send(flows(256, ONE)).send(OTHER_PORT, 1, flows(256, ONE));
    assertThat(collected.total()).isEqualTo("1010 101000");
  }

  @ParameterizedTest
  @CsvSource({"0, 149=512, 100 10000", "0, 144=1, 100 10000", "0, 149=7, 1 100", "7, 144=1, 1 100"})
  void optionsHoldForTheirDomain(int domain, String scope, String total) {
    collected.send(EXPORTER, domain, options(300, scope + " 305=1 306=99"));
    assertThat(collected.send(EXPORTER, 512, flows(256, ONE)).total()).isEqualTo(total);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 14, 48, 58, 61, 138, 141, 143, 302})
  void optionsHoldForTheirScopeAndZeroIsAnIdLikeAnyOther(int id) {
    collected.send(options(300, id + "=0 34=100", id + "=1 34=10000"));
    collected.send(flows(256, ONE + id + "=0", ONE + id + "=0", ONE + id + "=1"));
    assertThat(collected.total()).isEqualTo("10200 1020000");
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 234})
  void ratesOfOtherScopesDoNotReplaceEachOther(int id) {
    collected.send(options(300, id + "=1 34=10", id + "=2 34=1000"), flows(256, ONE));
    assertThat(collected.total()).isEqualTo("1? 100?");
  }

  @Test
  void everyFieldOfAScopeCounts() {
    collected.send(
        set(3, "012c 0003 0002 008e0004 00640004 00220004"),
        data(300, "142=1 100=1 34=10", "142=1 100=2 34=1000"));
    assertThat(collected.send(flows(256, ONE)).total()).isEqualTo("1? 100?");
  }

  @Test
  void theOptionsOfARecordsOwnDomainAndPortComeFirst() {
    collected.send(EXPORTER, 0, options(300, "302=1 34=7"));
    collected.send(OTHER_PORT, 1, options(300, "302=1 34=1000"));
    collected.send(options(300, "144=9 302=1 34=10"));
    assertThat(collected.send(flows(256, ONE + "302=1")).total()).isEqualTo("10 1000");
  }

  @Test
  void netflowsInterfaceIsTheOneThatObserved() {
    collected.send(netflow9(1, 1, 3, options9(300, "2=3 34=10", "2=5 34=1000")));
    collected.send(netflow9(1, 2, 3, flows9(256, ONE + "10=3 14=5 61=0", ONE + "10=3 14=5 61=1")));
    assertThat(collected.total()).isEqualTo("1010 101000");
  }

  @Test
  void aProbabilityInFourBytesGivesAWholeRate() {
    collected.send(flows(256, WEB + "2=1000000 1=100000000 311=#3a83126f"));
    assertThat(collected.total()).isEqualTo("1000000000 100000000000");
  }

  @Test
  void aRecordBeforeAllRatesGetsTheFirst() {
    collected.send(flows(256, ONE)).send(options(300, "149=1 34=10"));
    collected.send(options(300, "149=1 34=1000")).send(data(256, ONE));
    assertThat(collected.total()).isEqualTo("1010 101000");
  }

  @Test
  void twoMeteringProcessesAreTwoRows() {
    assertThat(collected.send(flows(256, ONE + "143=1", ONE + "143=2")).keys())
        .map(Sample.Key::sampler)
        .containsExactly("point 1:0 process 1", "point 1:0 process 2");
  }

  @Test
  void eachTemplateMayHaveItsRate() {
    collected.send(options(300, "149=1 145/2=256 34=1000", "149=1 145/2=257 34=10"));
    assertThat(collected.send(flows(256, ONE), flows(257, ONE)).total()).isEqualTo("1010 101000");
    assertThat(collected.send(flows(258, ONE)).total()).isEqualTo("1011? 101100?");
  }

  @ParameterizedTest
  @CsvSource({
    "144=1 34=500, 48=3, 500 50000",
    "48=3 34=500, 10=1, 500 50000",
    "48=3 34=500; 48=4 34=500, 10=1, 500 50000",
    "48=3 34=500; 48=4 34=50, 10=1, 1? 100?",
    "48=3 34=500, 48=4, 1? 100?",
    "142=1 34=500; 142=2 34=50, 10=1, 1? 100?"
  })
  void aRateIsUsedWithoutItsIdOnlyIfThereIsNoChoice(String rates, String id, String total) {
    collected.send(options(300, rates.split(";", -1)), flows(256, ONE + id));
    assertThat(collected.total()).isEqualTo(total);
  }

  @Test
  void aLateRateCorrectsTheTotalAndItsInterval() {
    collected.send(flows(256, ONE + "302=1"));
    assertThat(collected.collector.endInterval().getFirst().traffic().unknown())
        .containsExactly("rate");
    assertThat(collected.total()).isEqualTo("1? 100?");
    assertThat(collected.count(Statistic.RECORDS_WITHOUT_RATE)).isEqualTo(1);

    collected.send(options(300, "302=1 309=1 310=1000"), data(256, ONE + "302=1"));

    Estimator expected = new Estimator();
    expected.add(2, 200, 1000);
    assertThat(collected.collector.totals().getFirst().traffic().bytes())
        .isEqualTo(expected.bytes());
    assertThat(collected.warnings()).isEmpty();
  }

  @Test
  void anExporterIsTakenNotToSampleUntilItSaysSo() {
    assertThat(collected.send(flows(256, ONE)).total()).isEqualTo("1 100");
    assertThat(collected.count(Statistic.ASSUMED_UNSAMPLED)).isEqualTo(1);
    assertThat(collected.send(set(3, "012c 0002 0001 00950004 00220004")).total())
        .isEqualTo("1? 100?");
    assertThat(collected.send(data(300, "149=1 34=50")).total()).isEqualTo("50 5000");
    assertThat(collected.count(Statistic.ASSUMED_UNSAMPLED)).isZero();
  }

  @Test
  void aChangedRateLeavesEarlierRecordsAlone() {
    for (int oneIn : new int[] {10, 1000, 10}) {
      collected.send(options(300, "149=1 34=" + oneIn), flows(256, ONE));
    }
    assertThat(collected.total()).isEqualTo("1020 102000");
  }

  @Test
  void twoSelectorsAndTwoDirectionsOfOneFlowAreRowsOfTheirOwn() {
    collected.send(options(300, "302=1 34=100", "302=2 34=10"));
    collected.send(flows(256, ONE + "302=1 61/1=0", ONE + "302=2 61/1=0", ONE + "302=2 61/1=1"));
    assertThat(collected.keys())
        .map(Sample.Key::sampler)
        .containsExactly(
            "point 1:0 selector 1", "point 1:0 selector 2", "point 1:0 selector 2 egress");
  }

  @Test
  void theRatesOfASelectionSequenceMultiply() {
    collected.send(flows(256, ONE + "301=1", ONE + "301=2"));
    collected.send(options(300, "301=1 10=3 302=5 302=7", "301=2 10=4 302=5 302=6"));
    collected.send(options(301, "302=5 304/2=1 305=1 306=9"), options(302, "302=7 304/2=5 8=1"));
    assertThat(collected.total()).isEqualTo("11? 1100?");
    assertThat(collected.send(data(301, "302=6 304/2=1 305=1 306=99")).total())
        .isEqualTo("1010 101000");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1=7, 100 10000",
    "1, 1=#, 100 10000",
    "6, 1=7, 100 10000",
    "1, 2=3, 100 10000",
    "1, 2=4, 1? 100?",
    "1, 5/2=256, 100 10000"
  })
  void netflowHasScopesOfItsOwn(int source, String scope, String total) {
    collected.send(netflow9(1, 1, 2, flows9(256, ONE + "10=3")));
    assertThat(collected.send(netflow9(source, 2, 2, options9(300, scope + " 34=100"))).total())
        .isEqualTo(total);
  }

  @ParameterizedTest
  @CsvSource({"0, 12 9000", "100, 1200 900000", "16484, 1200 900000", "16384, 12? 9000?"})
  void netflow5HasItsRateInTheHeader(int sampling, String total) {
    assertThat(collected.send(netflow5(0, sampling)).total()).isEqualTo(total);
    assertThat(collected.flows()).containsExactly(WEB_TEXT);
  }

  @Test
  void theTimeBeginsBeforeTheFirstDatagram() {
    collected.send(sflow(5, 1, FRAME));
    assertThat(collected.collector.seconds()).isEqualTo(Estimate.exactly(0));
    collected.send(sflow(6, 1, FRAME)).send(sflow(7, 1, FRAME));
    assertThat(collected.collector.seconds()).isEqualTo(new Estimate(3, 2, 4));
    collected.collector.observed(0, 10_000_000_000L);
    assertThat(collected.collector.seconds()).isEqualTo(Estimate.exactly(10));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 10"})
  void theTimeMayBeginLongBeforeABurst(int bursts, int secondsEach) {
    for (int i = 0; i < 20 * bursts; i++) {
      long timeNs = 1_000_000_000L * secondsEach * (i / 20) + 1_000L * i;
      collected.collector.accept(timeNs, EXPORTER, sflow(5 + i, 1, FRAME));
    }
    assertThat(collected.collector.seconds().contains(bursts * secondsEach)).isTrue();
  }

  @Test
  void theTimeIsNoShorterThanTheFlows() {
    collected.send(flows(256, ONE + "150=100 151=160")).send(data(256, ONE + "150=101 151=161"));
    assertThat(collected.collector.seconds()).isEqualTo(new Estimate(60, 60, 61));
  }
}
