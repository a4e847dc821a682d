package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fixture.Recorded;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What it costs that members store before they speak, and that the busier they are, the more
 * records share a sync. The figures are of virtual time and the same everywhere; the table of
 * docs/internals/commit-cost.md is made here.
 */
@Tag("slow")
final class GroupCommitTest {

  private static final double NS_PER_MS = 1e6;

  private static RunResult under(Fabric fabric, int clients) {
    return scenario(fabric)
        .asking("clients=" + clients + ",think=0,keys=200")
        .lasting("0.25s")
        .isSafe();
  }

  private static double recordsInASync(RunResult run) {
    return (double) run.count(Figure.RECORDS_STORED) / run.count(Figure.SYNCS);
  }

  private static String row(int clients) {
    RunResult durable = under(TestFabrics.shipped("wan-three-kv"), clients);
    RunResult nothingKept = under(TestFabrics.shipped("wan-three-volatile"), clients);
    return String.format(
        Locale.ROOT,
        "| %d | %.1f | %.2f ms | %.2f ms |\n",
        3 * clients,
        recordsInASync(durable),
        durable.latency().p50Ns() / NS_PER_MS,
        nothingKept.latency().p50Ns() / NS_PER_MS);
  }

  @Tag("long")
  @Test
  void theBusierAMemberTheMoreRecordsShareASync() {
    // In a batch, many requests would share one record.
    Fabric unbatched = TestFabrics.changed("wan-three-kv", "paxos:\n", "paxos:\n  batch: 1\n");
    double alone = recordsInASync(under(unbatched, 1));
    double crowd = recordsInASync(under(unbatched, 40));

    assertThat(alone).as("a vote, and the delivery before it").isLessThan(2);
    assertThat(crowd).isGreaterThan(5 * alone);
  }

  @Test
  @Tag("recorded")
  void theDocumentationTellsTheFigures() {
    Recorded.parts(
        TestFabrics.root().resolve("docs/internals/commit-cost.md"),
        "\\| records in a sync .*\n.*\n((?:\\|.*\n)+)",
        _ -> row(1) + row(10) + row(40));
  }
}
