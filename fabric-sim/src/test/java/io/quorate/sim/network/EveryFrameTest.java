package io.quorate.sim.network;

import static io.quorate.sim.network.Campus.MS;
import static io.quorate.sim.network.NetworkRunTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fixture.Rounds;
import io.quorate.sim.HostCount;
import io.quorate.sim.HostNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of every frame hold on drawn networks, and fail for planted faults. */
final class EveryFrameTest {

  private static Fabric drawn(long seed) {
    return FabricFile.parse(new TextFile("drawn.yaml", DrawnNetwork.of(seed)));
  }

  private static Network checked(Fabric fabric) {
    Network network = new Network(fabric, 1);
    network.checkFrames(() -> true, _ -> {});
    network.powerOn();
    network.settle();
    return network;
  }

  @Tag("long")
  @Test
  void drawnNetworksSurviveRandomFaults() {
    for (int seed = 1; seed <= Rounds.of(12); seed++) {
      Scenario scenario = Scenario.drawn(drawn(seed), Workload.parse("kv"), seed, 4_000 * MS);

      assertThat(run(scenario).problems())
          .as("--faults random --duration 4s --seed %d on%n%s", seed, DrawnNetwork.of(seed))
          .isEmpty();
    }
  }

  /** Probes go only where a host's stack would send them. These go anywhere, with any tag. */
  @Tag("slow")
  @Test
  void strayFramesStayInTheirVlan() {
    for (int seed = 1; seed <= Rounds.of(8); seed++) {
      Network network = checked(drawn(seed));
      List<HostNode> hosts = List.copyOf(network.fabric().hosts().values());
      SeededRandom random = new SeededRandom(seed);
      for (int i = 0; i < 500; i++) {
        HostNode from = hosts.get(random.nextInt(hosts.size()));
        from.transmit(stray(random, from, hosts.get(random.nextInt(hosts.size()))));
        network.runFor(MS / 2);
      }

      assertThat(network.violations()).as(DrawnNetwork.of(seed)).isEmpty();
      assertThat(hosts).allMatch(host -> host.count(HostCount.FRAMES_IN) > 0);
    }
  }

  private static byte[] stray(SeededRandom random, HostNode from, HostNode to) {
    long locator = 0x027b_8000_0000L | (long) random.nextInt(3) << 16 | random.nextInt(8);
    long[] macs = {
      to.mac(), FabricView.MAC.bits(), MacAddress.BROADCAST, 0x0100_5e00_0001L, 2, locator
    };
    byte[] frame =
        random.nextInt(4) == 0
            ? Arp.request(from.mac(), from.ipv4(), to.ipv4())
            : Udp.frame(0, from.mac(), from.ipv4(), to.ipv4(), 9, 9, new byte[1]);
    Ethernet.setDestination(frame, macs[random.nextInt(macs.length)]);
    for (int tags = random.nextInt(5) - 2; tags > 0; tags--) {
      frame = Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, random.nextInt(4));
    }
    return frame;
  }

  /** None of these changes the answer to a probe. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          east | table=0,in_port=g1,arp,actions=output:h1,resubmit(,10) | isolation | a frame of g1 reached h1
          east | table=0,in_port=g1,ip,actions=clone(mod_dl_src:02:7b:00:00:00:01,output:h1),resubmit(,10) | isolation | a frame of g1 reached h1
          east | table=0,in_port=core,dl_vlan=30,actions=output:h1,resubmit(,10) | isolation | reached h1 in VLAN 30
          east | table=0,in_port=h1,ip,dl_dst=h3,actions=output:h2,resubmit(,10) | no needless flooding | h2 got the packets from 10.0.1.11 to h3
          east/core | table=0,dl_vlan=30,arp,actions=IN_PORT,resubmit(,10) | no forwarding loop | 3 times
          """)
  void aPlantedEntryIsFound(String switches, String entry, String invariant, String what) {
    Network network = checked(Campus.edited());
    for (String name : switches.split("/", -1)) {
      network
          .switchNode(name)
          .pipeline()
          .add(FlowSyntax.flow("priority=999," + entry, network.controller().names(name)), 0);
    }

    for (int round = 0; round < 8; round++) {
      network.send(ReachProbe.all(network.fabric().description()), _ -> {});
      network.runFor(250 * MS);
    }

    assertThat(network.violations())
        .first()
        .satisfies(found -> {
          assertThat(found.invariant()).isEqualTo(invariant);
          assertThat(found.what()).contains(what);
        });
  }

  @Test
  void aRoutedPacketOfAnotherTenantIsFound() {
    Network network =
        checked(
            Campus.shipped(
                "tenants",
                "host: red2, on: edge, ip: 10.0.1.8/",
                "host: red2, on: edge, ip: 10.0.1.9/"));
    assertThat(Campus.differences(network)).isEmpty();
    String leak =
        "priority=999,in_port=red2,ip,actions=mod_dl_src:" + FabricView.MAC + ",output:blue2";
    network
        .switchNode("edge")
        .pipeline()
        .add(FlowSyntax.flow(leak, network.controller().names("edge")), 0);

    network.measure(ReachProbe.all(network.fabric().description()));

    assertThat(network.violations()).first().asString().contains("a frame of red2 reached blue2");
  }

  @Tag("slow")
  @Test
  void aMirrorInTheFileIsAWarningUnlessExpectForbidsIt() {
    String mirror =
        "flows: ['add-flow east priority=999,in_port=g1,actions=output:h1,resubmit(,10)']\nlinks:";

    RunResult forbidden = run(Campus.edited("links:", mirror), 1);
    RunResult unchecked =
        run(
            Campus.edited(
                "links:",
                mirror,
                "- {from: all, to: all}",
                "",
                "- {from: [g1, g2], to: all, reach: no}",
                ""),
            1);

    assertThat(forbidden.problems()).first().asString().startsWith("isolation: a frame of g1");
    assertThat(unchecked.problems()).isEmpty();
    assertThat(unchecked.troubles()).contains("isolation: g1 reaches h1");
  }
}
