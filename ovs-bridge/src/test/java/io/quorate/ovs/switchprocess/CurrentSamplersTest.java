package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Sampling;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.sampling.Selection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CurrentSamplersTest {
  private static SamplerTables oneIn(int frames) {
    Sampling.Rule rule = new Sampling.Rule("all", "", 0, null, List.of(), frames, null, "");
    return new SamplerTables(1, List.of(new Selection(1, rule, Match.ANY)));
  }

  @Test
  void aReloadDoesNotWaitForLearnedFlows() {
    List<Flow> written = FlowSyntax.flows("idle_timeout=60,ip,actions=output:1", Names.NONE);
    List<Flow> installed = new ArrayList<>(oneIn(2).addTo(written));
    installed.add(FlowSyntax.flow("table=9,hard_timeout=300,actions=output:2", Names.NONE));

    assertThat(CurrentSamplers.holds(installed, written, oneIn(2))).isTrue();
    assertThat(CurrentSamplers.holds(installed, written, oneIn(3))).isFalse();
  }
}
