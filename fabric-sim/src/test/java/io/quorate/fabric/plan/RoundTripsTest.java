package io.quorate.fabric.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoundTripsTest {

  private static final long MS = 1_000_000;
  private static final long SECOND_NS = 1_000_000_000;

  private static Fabric sites(String election, String far) {
    return FabricFile.parse(
        new TextFile(
            "sites.yaml",
            """
            fabric: sites
            service: {delivery: state machine}
            paxos: {members: [S1, S2, S3], heartbeat: 20 ticks, election: %s}
            switches: [WAN0, S1, S2, S3]
            hosts: [{clients: [c1], on: WAN0}]
            links:
              - {between: [WAN0, S1], latency: 1ms}
              - {between: [S1, S2], latency: 10ms..30ms}
              - {between: [S2, S3], latency: %s}
            """
                .formatted(election, far)));
  }

  @Test
  void theLongestWayThereAndBackCounts() {
    Fabric fabric = sites("200..400 ticks", "30ms");

    assertThat(new RoundTrips(fabric).ticks(fabric.group())).isEqualTo(100);
    assertThat(new RoundTrips(fabric).warnings()).isEmpty();
  }

  @Test
  void timeOutsThatAreTooShortAreTold() {
    assertThat(new RoundTrips(sites("199..400 ticks", "30ms")).warnings())
        .singleElement()
        .asString()
        .contains("199 to 400 ticks", "takes 100 ticks", "\"election: 200..400 ticks\"");
  }

  /** Between S1 and S3, each way has two links and reaches two switches. */
  @Test
  void costsCountOnlyInTheSimulator() {
    Costs.PerMessage member = new Costs.PerMessage(3 * MS, 4 * MS);
    Fabric fabric =
        sites("200..400 ticks", "30ms")
            .withCosts(new Costs(member, Costs.PerMessage.FREE, 0, 10 * MS, 100 * MS, 0));

    assertThat(RoundTrips.simulated(fabric).ticks(fabric.group()))
        .isEqualTo(100 + 2 * (3 + 4) + 4 * (10 + 100));
    assertThat(RoundTrips.simulated(fabric).warnings()).hasSize(1);
    assertThat(new RoundTrips(fabric).warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"45ms, 0", "5ms, 20"})
  void drawnTimeOutsLeaveRoomForAnElection(String far, long linkMs) {
    Costs.PerMessage free = Costs.PerMessage.FREE;
    Fabric fabric =
        sites("300..600 ticks", far).withCosts(new Costs(free, free, 0, 0, linkMs * MS, 0));
    int least = RoundTrips.simulated(fabric).patience(fabric.group());
    for (long seed = 0; seed < 100; seed++) {
      PaxosGroup drawn = Knobs.drawn(fabric, Workload.DEFAULT, seed, SECOND_NS).fabric().group();
      assertThat(drawn.electionTicksMin()).isBetween(least, 300);
      assertThat(drawn.electionTicksMax()).isGreaterThanOrEqualTo(drawn.electionTicksMin());
    }
  }
}
