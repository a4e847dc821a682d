package io.quorate.fabric.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
import org.junit.jupiter.api.Test;

final class RoundTripsTest {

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

  @Test
  void drawnTimeOutsLeaveRoomForAnElection() {
    Fabric fabric = sites("300..600 ticks", "45ms");
    int least = new RoundTrips(fabric).patience(fabric.group());
    for (long seed = 0; seed < 100; seed++) {
      PaxosGroup drawn = Knobs.drawn(fabric, Workload.DEFAULT, seed, SECOND_NS).fabric().group();
      assertThat(drawn.electionTicksMin()).isBetween(least, 300);
      assertThat(drawn.electionTicksMax()).isGreaterThanOrEqualTo(drawn.electionTicksMin());
    }
  }
}
