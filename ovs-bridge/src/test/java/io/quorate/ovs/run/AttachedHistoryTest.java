package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.traffic.Datagram;
import io.quorate.ovs.host.PortRecorder;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AttachedHistoryTest {

  static final class Incomplete implements ServiceModel<String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public Step<String> next(String state, String request) {
      throw new NoClassDefFoundError("com/example/Parser");
    }
  }

  @Test
  void aModelThatLacksALibraryLeavesTheHistoryUnchecked() {
    AttachPlan plan =
        new AttachPlan(
            true,
            null,
            Long.MAX_VALUE,
            FaultSchedule.NONE,
            AttachPlan.reader(".:" + Incomplete.class.getName(), true),
            1,
            Budget.of(Duration.ofMinutes(5)),
            MeasureOptions.DEFAULT);
    List<Datagram> datagrams =
        List.of(new Datagram(true, "h1:9", 1, "take"), new Datagram(false, "h1:9", 2, "1"));
    AttachedHistory observed =
        new AttachedHistory(
            plan, Protocol.KEY_VALUE, new PortRecorder.Recorded(datagrams, ""), null);

    assertThat(observed.judge(observed.merged(List.of(), 0)).model()).isNull();
    assertThat(observed.unchecked())
        .containsExactly(
            "the history: the model threw java.lang.NoClassDefFoundError: com/example/Parser");
  }
}
