package io.quorate.ovs.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.sim.network.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An app sees a packet's tunnel fields, and a resubmit keeps them. */
public final class TunnelFieldsTest {
  private static final byte[] FRAME = Udp.frame(2, 4, 1, 2, 7, 7, new byte[18]);
  private static final String ADMITTED = "tun_id=0x1389,tun_src=192.168.0.2,tun_dst=192.168.0.1";

  private static final Fabric FABRIC =
      FabricFile.parse(
          new TextFile(
              "one.yaml",
              """
              fabric: one
              switches: [a]
              hosts: [{hosts: [h1, h2], on: a}]
              pipeline: {classifier: {goto: Admit}, Admit: {table: 5}}
              flows: |
                add-flow a priority=900,actions=set_field:5001->tun_id,\
              set_field:192.168.0.2->tun_src,set_field:192.168.0.1->tun_dst,goto_table:5
              """));

  /** Forwards the packets of each tunnel once it has seen the first. */
  public static final class Admit implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      own.add(100, "", now.store().isEmpty() ? "controller" : "drop");
      now.store().keySet().forEach(match -> own.add(200, match, "output:h2"));
    }

    @Override
    public Reaction packetIn(Packet packet, SwitchView now, NoConfig config) {
      TunnelKey key = packet.tunnel();
      String match =
          "tun_id=%d,tun_src=%s,tun_dst=%s"
              .formatted(key.id(), new Ip(key.source()), new Ip(key.destination()));
      return new Reaction().put(match, "").resubmit(packet);
    }
  }

  @Test
  void inTheSimulator() {
    Network network = new Network(FABRIC, 1);
    network.powerOn();
    network.host("h1").transmit(FRAME);
    network.runFor(Duration.ofSeconds(1).toNanos());
    assertThat(network.controller().desired("a").flows().toString()).contains(ADMITTED);
    assertThat(network.cable("h2-a").back().delivered()).isOne();
  }

  @Tag("real")
  @Test
  void onOpenVSwitch(@TempDir Path directory) throws IOException {
    try (DummyOvs ovs = DummyOvs.start(directory)) {
      ovs.addBridge("a", 1, 2);
      OpenFlowSwitch real =
          OpenFlowSwitch.connect(
              ovs.bridgeSocket("a"), List.of(OpenFlowVersion.V13), Patience.LIMIT);
      try (OpenFlowController controller =
          new OpenFlowController(FABRIC, Store.inMemory(), _ -> real, _ -> {})) {
        Patience.until("not synchronised", () -> controller.status().getFirst().synced());
        ovs.control("netdev-dummy/receive", "a-1", HexFormat.of().formatHex(FRAME));
        Patience.until(
            "the resubmitted packet does not match " + ADMITTED,
            () ->
                real.flowStatistics().stream()
                    .filter(each -> each.flow().flow().toString().contains(ADMITTED))
                    .anyMatch(each -> each.packets() == 1));
      }
    }
  }
}
