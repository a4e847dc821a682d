package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs of a campaign share one book of flows. */
final class SharedFlowsTest {

  @ParameterizedTest
  @ValueSource(strings = {"wan-three-standby", "wan-three-kv-leases"})
  void aUsedBookGivesWhatANewOneGives(String name) {
    Fabric written = TestFabrics.shipped(name);
    FlowBook used = new FlowBook(written);
    List<String> members = written.group().members();
    for (int seed = 0; seed < 12; seed++) {
      Fabric turned = Knobs.drawn(written, Workload.DEFAULT, seed, 1_000_000_000).fabric();
      Link down = turned.switchLinks().get(seed % 3);
      Routes routes = new Routes(turned, link -> !link.equals(down));
      List<Integer> leaders = List.of(seed / 4);
      List<Participants> now =
          List.of(new Participants(members.subList(seed % 2, 3), members.subList(1, 2)));

      assertThat(ControlPlane.haveEqualFlows(written, turned)).isTrue();
      for (Switch each : turned.switches()) {
        assertThat(used.all(each, leaders, routes, now))
            .isEqualTo(new FlowBook(turned).all(each, leaders, routes, now));
      }
    }
  }

  @Test
  void anotherFabricOrGroupNeedsItsOwn() {
    Fabric fabric = TestFabrics.shipped("wan-three-standby");
    Fabric withoutStandby =
        fabric.with(TestFabrics.shipped("wan-three").group(), fabric.mtuBytes());

    assertThat(ControlPlane.haveEqualFlows(fabric, withoutStandby)).isFalse();
    assertThat(ControlPlane.haveEqualFlows(TestFabrics.shipped("wan-three"), fabric)).isFalse();
    assertThat(ControlPlane.haveEqualFlows(fabric, TestFabrics.shipped("wan-three-standby-kv")))
        .isFalse();
  }
}
