package io.quorate.ovs.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.export.CaptureReader;
import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.Sample;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samplers' entries on a real Open vSwitch, and its IPFIX records through the relay. */
@Tag("real")
final class OvsSamplingTest {
  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));
  private static final String FRAME =
      HexFormat.of().formatHex(Udp.frame(2, 1, 1, 2, 5, 7, new byte[58]));

  @TempDir private Path directory;
  private DummyOvs ovs;
  private final CollectorSocket socket = CollectorSocket.bind(new Endpoint("127.0.0.1", 0));
  private final List<Sample> samples = new ArrayList<>();
  private final DatagramDecoder collector = new DatagramDecoder(samples::add);

  @BeforeEach
  void start() throws IOException {
    ovs = DummyOvs.start(directory);
    ovs.addBridge("br0", 1, 2, 3);
  }

  @AfterEach
  void stop() {
    socket.close();
    if (ovs != null) {
      ovs.close();
    }
  }

  private void exportTo(int port) throws IOException {
    ovs.tool(
        ("ovs-vsctl -- --id=@b get bridge br0 -- --id=@i create IPFIX targets=\"127.0.0.1:"
                + port
                + "\" -- create Flow_Sample_Collector_Set id=1 bridge=@b ipfix=@i")
            .split(" "));
  }

  private SampleRelay install(int oneIn) throws IOException {
    Fabric fabric =
        FabricFile.parse(
            new TextFile(
                "test",
                Files.readString(ROOT.resolve("fabrics/wan-three.yaml"))
                    + """
                    sampling:
                      flows:
                        - {name: udp, match: udp, one-in: %d}
                        - {name: marked, cookie: 7, one-in: 1}
                        - {name: lost, match: dropped, one-in: 1}
                    """
                        .formatted(oneIn)));
    List<Flow> flows =
        Stream.of(
                "in_port=1,cookie=7,actions=output:2",
                "in_port=2,actions=goto_table:5",
                "table=5,actions=drop")
            .map(each -> FlowSyntax.flow(each, Names.NONE))
            .toList();
    SwitchTables tables =
        SwitchTables.of(
            new FlowBook.Entries(
                List.of(),
                SamplerTables.of(fabric, fabric.switches().getFirst(), Names.NONE).addTo(flows)));
    try (OpenFlowSwitch real =
        OpenFlowSwitch.connect(
            ovs.bridgeSocket("br0"), List.of(OpenFlowVersion.V13), Patience.LIMIT)) {
      real.synchronise(tables);
      assertThat(real.synchronise(tables)).isEmpty();
    }
    return new SampleRelay(
        fabric, (_, sender, datagram) -> collector.decode(sender, datagram, datagram.length));
  }

  private void await(DatagramDecoder decoder, int count) {
    Patience.until(
        "samples are missing", () -> socket.poll(decoder, 10) == 0 && samples.size() >= count);
  }

  @Test
  void eachSampleFindsItsSamplerByItsObservationPoint() throws IOException {
    exportTo(socket.local().port());
    DatagramDecoder decoder = new DatagramDecoder(install(1));
    for (int port = 1; port <= 3; port++) {
      ovs.control("netdev-dummy/receive", "br0-" + port, FRAME);
    }
    await(decoder, 5);

    assertThat(samples)
        .map(each -> each.key().sampler())
        .containsExactlyInAnyOrder("udp", "udp", "udp", "marked", "lost/table-5");
    assertThat(samples)
        .allMatch(each -> each.bytes() == 100 && each.key().flow().destinationPort() == 7);
    assertThat(decoder.statistics().get(Statistic.LOST_RECORDS)).isZero();
  }

  @Test
  void aChangedRateAppliesToACachedFlow() throws IOException {
    exportTo(socket.local().port());
    ovs.tool("ovs-vsctl", "set", "Open_vSwitch", ".", "other_config:max-idle=600000");
    install(1_000);
    ovs.control("netdev-dummy/receive", "br0-3", FRAME);
    awaitCached("sample=0.1%");
    DatagramDecoder decoder = new DatagramDecoder(install(2));
    awaitCached("sample=50.0%");
    ovs.control(("netdev-dummy/receive br0-3" + (" " + FRAME).repeat(90)).split(" "));
    await(decoder, 15);

    assertThat(samples.stream().mapToDouble(Sample::oneIn).min().orElseThrow())
        .isBetween(2.00003, 2.00004);
  }

  @Test
  void severalDomainsShareTemplatesAndSequenceNumbers() throws IOException {
    exportTo(socket.local().port());
    String sample = "sample(probability=65535,collector_set_id=1,obs_domain_id=";
    ovs.tool("ovs-ofctl", "add-flow", "br0", "actions=" + sample + "1)," + sample + "2)");
    ovs.control("netdev-dummy/receive", "br0-1", FRAME);
    ovs.control("netdev-dummy/receive", "br0-1", FRAME);
    await(collector, 4);

    assertThat(samples).map(each -> each.key().sampler()).containsOnly("point 1:0", "point 2:0");
    assertThat(collector.statistics().get(Statistic.LOST_RECORDS)).isZero();
  }

  private void awaitCached(String action) {
    Patience.until(
        "no cached flow has " + action,
        () -> {
          try {
            return ovs.control("dpctl/dump-flows").contains(action);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** The recording lacks the datagram with its records' templates; the switch sends them again. */
  @Test
  void recordedRecordsAreDecodedWhenTheirTemplatesComeLate() throws IOException {
    Path file = ROOT.resolve("../shared/captures/ipfix-ovs310-bridge-a.pcap");
    assumeTrue(Files.exists(file), "no recordings of Open vSwitch at " + file);
    Endpoint sender = new Endpoint("127.0.0.1", 1);
    CaptureReader.read(
        file, (_, _, datagram) -> collector.decode(sender, datagram, datagram.length));
    assertThat(collector.statistics().get(Statistic.SETS_WITHOUT_TEMPLATE)).isEqualTo(24);
    try (DatagramSocket late = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      late.setSoTimeout(Patience.LIMIT_MS);
      exportTo(late.getLocalPort());
      ovs.tool(
          "ovs-ofctl",
          "add-flow",
          "br0",
          "actions=sample(probability=65535,collector_set_id=1,obs_domain_id=7)");
      ovs.control("netdev-dummy/receive", "br0-1", FRAME);
      while (collector.statistics().get(Statistic.SETS_WITHOUT_TEMPLATE) > 0) {
        DatagramPacket packet = new DatagramPacket(new byte[9_000], 9_000);
        late.receive(packet);
        collector.decode(sender, packet.getData(), packet.getLength());
      }
    }
    assertThat(samples).hasSize(24).allMatch(each -> each.oneIn() == 2 && each.bytes() == 98);
  }
}
