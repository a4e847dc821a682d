package io.quorate.fabric.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.OfferedRate;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Figures of histories that are written by hand. */
class MeasurementTest {

  private static final long MS = 1_000_000;
  private static final long DURATION_NS = 1_000 * MS;
  private static final Fabric FABRIC = TestFabrics.shipped("wan-three-kv");
  private static final Workload RATE = Workload.parse("kv:rate=1000,askers=1");

  private final HistoryRecorder history = new HistoryRecorder();

  private void request(long sentNs, long answeredNs) {
    history.invoke(0, "get", null, sentNs);
    history.ok(0, 1, answeredNs);
  }

  private Measurement measured(@Nullable Workload workload, @Nullable Long warmUpNs) {
    return new Load(
            Load.Kind.LIVE,
            FABRIC,
            workload,
            1,
            DURATION_NS,
            2_000 * MS,
            List.of(history.history()))
        .measure(new MeasureOptions(warmUpNs, 400 * MS));
  }

  private static Report report(Measurement measurement) {
    return Report.compact(RunOutcome.FINE).plus(MeasuredLines.of(measurement));
  }

  @Test
  void percentilesAreExactByNearestRank() {
    for (int i = 0; i < 1_000; i++) {
      request(i * MS, i * MS + 500_001 + i);
    }

    Measurement all = measured(Workload.DEFAULT, 0L);

    assertThat(List.of(all.latencyNs(50), all.latencyNs(99.9), all.latencyNs(100)))
        .containsExactly(500_500L, 500_999L, 501_000L);
    assertThat(all.meanLatencyNs()).isEqualTo(500_501);
    assertThat(all.answersOverTime()).containsExactly(400L, 400L);
  }

  @Test
  void theWarmUpCountsOnlyForTheLongestWait() {
    request(0, 150 * MS);
    request(200 * MS, 210 * MS);

    Measurement usual = measured(Workload.DEFAULT, null);

    assertThat(usual.latencyNs(100)).isEqualTo(10 * MS);
    assertThat(usual.longestWaitNs()).isEqualTo(150 * MS);
    assertThat(measured(Workload.DEFAULT, 0L).latencyNs(100)).isEqualTo(150 * MS);
  }

  @Test
  void anAnswerAfterTheLoadCountsForLatencyButNotForTheRate() {
    for (int i = 0; i < 50; i++) {
      request(10 * MS * i, 10 * MS * (i + 1));
    }
    request(500 * MS, 1_500 * MS);

    Measurement all = measured(Workload.DEFAULT, 0L);

    assertThat(all.latencyNs(100)).isEqualTo(1_000 * MS);
    assertThat(all.answersPerSecond()).isEqualTo(50);
  }

  @Test
  void aFewRoundsGiveTheirRate() {
    for (int i = 0; i < 4; i++) {
      request(260 * MS * i, 260 * MS * (i + 1));
    }

    assertThat(measured(Workload.DEFAULT, null).answersPerSecond())
        .isCloseTo(1 / 0.26, withinPercentage(0.01));
  }

  @Test
  void requestsWithoutAnAnswerAreNamedAndListed(@TempDir Path temp) throws IOException {
    request(200 * MS, 201 * MS);
    history.invoke(0, "put", 1, 300 * MS);
    history.info(0, "no answer", 400 * MS);
    history.invoke(3, "put", 2, 500 * MS);

    Measurement usual = measured(Workload.DEFAULT, null);
    RequestsFile.write(usual, temp);

    assertThat(report(usual).text()).contains("leaves out 2 requests without an answer");
    assertThat(report(usual).json()).contains("\"requests\":3,\"unanswered\":2");
    assertThat(usual.longestWaitNs()).as("until the end of the load").isEqualTo(500 * MS);
    assertThat(temp.resolve("requests.csv"))
        .hasContent(
            """
            planned_ns,sent_ns,ended_ns,latency_ns,outcome,client
            200000000,200000000,201000000,1000000,ok,c1.0
            300000000,300000000,400000000,,given-up,c1.0
            500000000,500000000,,,open,c2.1
            """);
  }

  @Test
  void aRefusalIsNeitherThroughputNorLatency(@TempDir Path temp) throws IOException {
    history.invoke(0, "get", "k", null, 100 * MS);
    history.ok(0, "error in a stored value", 110 * MS);
    history.invoke(0, "cas", "k", List.of("a", "b"), 200 * MS);
    history.fail(0, "fail c", 210 * MS);
    history.invoke(0, "put", "k", "long", 300 * MS);
    history.fail(0, "error too long", 301 * MS);
    history.invoke(0, "request", "compact 9", 350 * MS);
    history.ok(0, "error: a future revision", 351 * MS);

    Measurement all = measured(Workload.DEFAULT, 0L);
    RequestsFile.write(all, temp);

    assertThat(all.answersPerSecond()).isEqualTo(2);
    assertThat(all.latencyNs(1)).isEqualTo(10 * MS);
    assertThat(all.answersOverTime()).containsExactly(2L, 0L);
    assertThat(report(all).text()).contains("of these 2 refused", "\"error too long\"");
    assertThat(report(all).json()).contains("\"requests\":4,\"unanswered\":0,\"refused\":2");
    assertThat(temp.resolve("requests.csv")).content().contains("301000000,,refused,c1.0");
  }

  @Test
  void theErrorOfARealServerIsARefusal() {
    history.invoke(0, "send", "INCR n", 100 * MS);
    history.ok(0, ":1\\r\\n", 110 * MS);
    history.invoke(0, "send", "HSETT h f v", 200 * MS);
    history.ok(0, "-ERR unknown command\\r\\n", 210 * MS);

    Measurement all = measured(Workload.DEFAULT, 0L);

    assertThat(all.refused()).isEqualTo(1);
    assertThat(all.answersOverTime()).containsExactly(1L, 0L);
  }

  @Test
  void nothingToMeasureGivesNoFigures() {
    request(0, MS);

    Report report = report(measured(Workload.DEFAULT, 500 * MS));

    assertThat(report.text()).contains("nothing: no request was sent after the warm-up");
    assertThat(report.json())
        .contains("latency-ns")
        .doesNotContain("measured", "answers-per-second");
  }

  @Test
  void aUsersOwnClientsAreMeasuredWhileTheySend() {
    for (int i = 0; i < 100; i++) {
      request((700 + i) * MS, (701 + i) * MS);
    }

    assertThat(report(measured(null, null)).json())
        .contains("\"from-ns\":710000000,\"to-ns\":800000000", "\"answers-per-second\":1000.0");
  }

  /** Sends the rate's requests at these times, and has each answered at once. */
  private void offer(LongUnaryOperator sentAt) {
    OfferedRate.Arrivals arrivals =
        OfferedRate.of(RATE, FABRIC).arrivals(new SeededRandom(1), 0, 0);
    for (; arrivals.nextNs() < DURATION_NS; arrivals.advance()) {
      long sentNs = sentAt.applyAsLong(arrivals.nextNs());
      request(sentNs, sentNs);
    }
  }

  @Test
  void clientsThatLoseTheirScheduleAreAnOverloadOfTheirOwn() {
    offer(plannedNs -> Math.max(plannedNs, 2 * plannedNs - 100 * MS));

    Measurement late = measured(RATE, null);

    assertThat(late.latencyNs(50)).isCloseTo(450 * MS, withinPercentage(10));
    assertThat(report(late).text()).contains("overload       the clients could not keep their");
  }

  @Test
  void punctualClientsAddNothing() {
    offer(plannedNs -> plannedNs);

    assertThat(report(measured(RATE, null)).json())
        .contains("\"max\":0", "\"overloaded\":false", "\"never-sent\":0");
  }

  @Test
  void theListsOfLabelsAndKeysAreComplete() {
    offer(plannedNs -> Math.max(plannedNs, 2 * plannedNs - 100 * MS));
    history.invoke(0, "put", "k", "long", 1_950 * MS);
    history.fail(0, "error too long", 1_951 * MS);

    assertThat(report(measured(RATE, null)).lines())
        .allSatisfy(line -> {
          assertThat(MeasuredLines.KEYS).containsAll(line.fields().keySet());
          assertThat(MeasuredLines.LABELS).anyMatch(each -> each.word().equals(line.label()));
        });
  }
}
