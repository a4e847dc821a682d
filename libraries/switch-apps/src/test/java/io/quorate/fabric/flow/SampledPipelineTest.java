package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.IpfixEncoder;
import io.quorate.fabric.export.Sample;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.sampling.Agent;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.sampling.Selection;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pipeline with an agent. */
final class SampledPipelineTest {
  private static final byte[] FRAME = Udp.frame(2, 1, 1, 2, 5, 7, new byte[158]);

  private final List<byte[]> datagrams = new ArrayList<>();
  private final List<Sample> samples = new ArrayList<>();
  private final DatagramDecoder decoder = new DatagramDecoder(samples::add);

  private static SamplerTables samplers(String rules) {
    Fabric fabric =
        TestFabrics.parse(TestFabrics.text("wan-three"), "sampling: {flows: [" + rules + "]}");
    return SamplerTables.of(fabric, fabric.switches().getFirst(), Names.NONE);
  }

  private Agent observe(RecordingSwitch at, List<Selection> selections) {
    CollectorChannel receiver =
        new CollectorChannel(
            1,
            new IpfixEncoder(),
            (_, sender, datagram) -> {
              datagrams.add(datagram);
              decoder.decode(sender, datagram, datagram.length);
            });
    Agent agent = new Agent(selections, 50, receiver, new SeededRandom(1), () -> 0);
    at.pipeline.observe(agent);
    return agent;
  }

  private long taken(String sampler) {
    return samples.stream().filter(each -> each.key().sampler().equals(sampler)).count();
  }

  @Test
  void samplersChosenByMatchCookieAndTableAreIndependent() {
    RecordingSwitch at =
        RecordingSwitch.with(
            "in_port=1,actions=goto_table:1", "in_port=2,cookie=7,actions=output:3");
    Agent agent =
        observe(
            at,
            samplers(
                    "{name: udp, match: udp, one-in: 1}, {name: tcp, match: tcp, one-in: 1},"
                        + " {name: cookie, cookie: 7, one-in: 10}, {name: table, table: 1, one-in: 1}")
                .selections());
    for (int i = 0; i < 3_000; i++) {
      at.send(1 + i % 3, FRAME);
    }
    agent.flush();

    assertThat(List.of(taken("udp"), taken("tcp"), taken("table"), agent.pool(3)))
        .containsExactly(3_000L, 0L, 1_000L, 1_000L);
    assertThat(taken("cookie")).isBetween(70L, 130L);
    assertThat(datagrams).allMatch(each -> each.length <= 1_400);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "output:3 | 00000003 |",
        "flood | 80000003 |",
        "run_code:1 | 3fffffff |",
        "controller | 3fffffff |",
        "drop | 40000102 | lost/table-0 acl",
        "goto_table:4 | 4000011c | lost/table-4 unknown_l2",
        "output:1 | 4000010b | lost/table-0 port_list_is_empty",
        "mod_nw_ttl:1,dec_ttl,output:2 | 40000101 | lost/table-0 ttl_exceeded",
        "meter:1,output:2 | 40000105 | lost/table-0 traffic_shaping",
        "meter:1,goto_table:4 | 40000105 | lost/table-0 traffic_shaping",
        "output:2,goto_table:9 | 40000100 | lost/table-9 unknown"
      })
  void aSampleHasPortsDropReasonAndACutHeader(
      String actions, String output, @Nullable String drop) {
    // The frame is larger than the meter's bucket, and table 9 is a loop.
    RecordingSwitch at =
        RecordingSwitch.with(
            "meter=1,kbps,bands=type=drop,rate=1",
            "table=9,actions=resubmit(,9)",
            "ip,actions=" + actions);
    Agent agent =
        observe(
            at,
            samplers("{name: all, one-in: 1}, {name: lost, match: dropped, one-in: 1}")
                .selections());
    at.send(1, FRAME);
    agent.flush();

    // 204 bytes on the wire, 4 stripped, 50 kept and 2 of padding.
    assertThat(HexFormat.of().formatHex(datagrams.getFirst()))
        .contains("00000001" + output + "00000003")
        .contains(
            "000000cc0000000400000032" + HexFormat.of().formatHex(FRAME, 0, 50) + "00000000040d");
    assertThat(datagrams).hasSize(drop == null ? 1 : 2);
    assertThat(
            samples.stream().skip(1).map(each -> each.key().sampler() + " " + each.key().dropped()))
        .containsExactlyElementsOf(Stream.ofNullable(drop).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "match: arp | true",
        "match: arp, copy: no | false",
        "match: udp | false",
        "match: ipv6 | false",
        "match: udp, copy: yes | true",
        "cookie: 7 | false",
        "match: dropped | false"
      })
  void onlyNonIpFramesAreCopiedByDefault(String keys, boolean copied) {
    assertThat(samplers("{name: a, one-in: 1, " + keys + "}").selections().getFirst().isCopied())
        .isEqualTo(copied);
  }

  @Test
  void copiedFramesAreDrawnByTheirOwnSampler() {
    Agent agent =
        observe(
            RecordingSwitch.with(),
            samplers("{name: a, one-in: 1}, {name: b, one-in: 10}").selections());
    for (int i = 0; i < 1_000; i++) {
      agent.copied(2, 1, FRAME);
    }
    agent.flush();

    assertThat(taken("b")).isBetween(70L, 130L).isEqualTo(samples.size());
    assertThat(samples).allMatch(each -> each.oneIn() == 10);
  }

  @Test
  void theSampleActionExportsItsExactRateAndNeedsItsCollectorSet() {
    RecordingSwitch at =
        RecordingSwitch.with(
            "udp,actions=mod_tp_dst:9,sample(probability=65535,collector_set_id=2),"
                + "sample(probability=43690,collector_set_id=1,obs_domain_id=4,obs_point_id=5)");
    observe(at, List.of());
    for (int i = 0; i < 3_000; i++) {
      at.send(1, FRAME);
    }

    assertThat(taken("point 4:5")).isBetween(1_920L, 2_080L).isEqualTo(samples.size());
    assertThat(samples)
        .allMatch(each -> each.oneIn() == 1.5 && each.key().flow().destinationPort() == 9);
  }

  /** Both forms: the simulator's agent, and the entries for Open vSwitch. */
  @Tag("slow")
  @Test
  void samplingChangesNoFrameAndNoCounterOfRandomTables() {
    SamplerTables samplers =
        samplers(
            "{name: a, match: udp, one-in: 1}, {name: b, cookie: 0, one-in: 3},"
                + " {name: c, match: dropped, one-in: 1}");
    for (int seed = 1; seed <= 100; seed++) {
      RandomTables drawn = new RandomTables(seed);
      String[] lines =
          Stream.concat(drawn.groups().stream(), drawn.flows().stream()).toArray(String[]::new);
      RecordingSwitch plain = RecordingSwitch.with(lines);
      RecordingSwitch observed = RecordingSwitch.with(lines);
      RecordingSwitch compiled = RecordingSwitch.with(lines);
      Agent agent = observe(observed, samplers.selections());
      observe(compiled, List.of());
      samplers
          .addTo(FlowBook.Entries.of(plain.pipeline).flows())
          .forEach(each -> compiled.pipeline.add(each, 0));
      for (int i = 0; i < 20; i++) {
        int port = drawn.port();
        byte[] frame = drawn.frame();
        assertThat(plain.send(port, frame))
            .as("seed %d", seed)
            .isEqualTo(observed.send(port, frame))
            .isEqualTo(compiled.send(port, frame));
      }
      assertThat(counted(observed)).as("seed %d", seed).isEqualTo(counted(plain));
      // Visits count as resubmits, so a loop in the tables is cut off sooner.
      if (plain.pipeline.counters().overLimit() == 0) {
        assertThat(SamplerTables.removeFrom(counted(compiled)))
            .as("seed %d", seed)
            .isEqualTo(counted(plain));
        assertThat(SamplerTables.pool(counted(compiled), 1))
            .as("seed %d", seed)
            .isEqualTo(agent.pool(1));
      }
    }
    assertThat(samples).hasSizeGreaterThan(1_000);
  }

  private static List<CountedFlow> counted(RecordingSwitch at) {
    return at.pipeline.entries().stream().map(FlowEntry::counted).toList();
  }
}
