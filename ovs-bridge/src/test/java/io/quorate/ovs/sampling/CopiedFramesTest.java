package io.quorate.ovs.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Sampling;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.sampling.Selection;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchAction;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.SwitchTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of non-IP frames from a real Open vSwitch. */
@Tag("real")
final class CopiedFramesTest {
  private static final String HEADER = "0200000000020200000000017a01" + "ab".repeat(18);
  private static final String FRAME = HEADER + "cd".repeat(168);
  private static final int THROUGH_TABLES = 0xfff9;

  private final List<String> datagrams = new ArrayList<>();
  private DummyOvs ovs;
  private OpenFlowSwitch controller;
  private OpenFlowSwitch connection;
  private CopiedFrames copies;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    ovs = DummyOvs.start(directory);
    ovs.addBridge("br0", 1, 2, 3);
    Sampling.Rule rule =
        new Sampling.Rule("votes", "dl_type=0x7a01", 0, null, List.of(), 1, null, "");
    SamplerTables samplers =
        new SamplerTables(
            1, List.of(new Selection(2, rule, FlowSyntax.match(rule.match(), Names.NONE))));
    List<Flow> flows = samplers.addTo(FlowSyntax.flows("in_port=3,actions=controller", Names.NONE));
    SwitchTables tables = SwitchTables.of(new FlowBook.Entries(List.of(), flows));
    controller = connect();
    controller.synchronise(tables);
    assertThat(controller.synchronise(tables)).isEmpty();
    connection = connect();
    copies =
        new CopiedFrames(
            connection,
            samplers,
            32,
            (_, _, datagram) -> datagrams.add(HexFormat.of().formatHex(datagram)),
            _ -> {});
    copies.subscribe();
    copies.start();
  }

  @AfterEach
  void stop() {
    if (copies != null) {
      copies.close();
      controller.close();
    }
    if (ovs != null) {
      ovs.close();
    }
  }

  private OpenFlowSwitch connect() {
    return OpenFlowSwitch.connect(
        ovs.bridgeSocket("br0"), List.of(OpenFlowVersion.V13), Patience.LIMIT);
  }

  private boolean hasExported() {
    copies.export();
    return !datagrams.isEmpty();
  }

  @Test
  void aSampleHasTheCutHeaderAndOtherConnectionsGetNoCopy() throws IOException {
    List<SwitchListener.PacketIn> forwarded = new CopyOnWriteArrayList<>();
    controller.listen(
        new SwitchListener() {
          @Override
          public void packetIn(PacketIn packet) {
            forwarded.add(packet);
          }
        });
    ovs.control("netdev-dummy/receive", "br0-3", FRAME);
    Patience.until("a frame is missing", () -> hasExported() && !forwarded.isEmpty());

    assertThat(datagrams)
        .singleElement()
        .asString()
        // Source 2:2, rate 1, pool 1, no drops, input 3, output unknown.
        .contains("020000020000000100000001000000000000000300000000")
        // 204 bytes on the wire, 4 stripped, 32 kept.
        .contains("000000cc0000000400000020" + HEADER + "0000040d");
    assertThat(forwarded).map(SwitchListener.PacketIn::table).containsExactly(0);
    assertThat(forwarded.getFirst().frame().toArray()).isEqualTo(HexFormat.of().parseHex(FRAME));
  }

  @Test
  void copiesResumeAfterAReconnection() {
    connection.cut(true);
    Patience.until("still connected", () -> !connection.isConnected());
    connection.cut(false);
    List<SwitchAction> actions = List.of(new SwitchAction.Plain(new Action.Output(THROUGH_TABLES)));
    Patience.until(
        "no copy came",
        () -> {
          controller.packetOut(HexFormat.of().parseHex(FRAME), 3, actions);
          return hasExported();
        });

    assertThat(datagrams.getFirst()).contains(HEADER);
  }
}
