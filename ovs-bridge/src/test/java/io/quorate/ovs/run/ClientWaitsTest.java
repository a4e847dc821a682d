package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientWaitsTest {

  private static final long MS = 1_000_000;

  /** A request waits through three seconds of the fault, and is answered 100 ms after its end. */
  private static String waitingThrough(Fault fault) {
    HistoryRecorder history = new HistoryRecorder();
    history.fault("start", fault.describe(), 1_000 * MS);
    history.invoke(0, "read", null, 1_000 * MS);
    history.fault("stop", fault.describe(), 4_000 * MS);
    history.ok(0, 1, 4_100 * MS);
    FaultSchedule faults =
        new FaultSchedule(List.of(new TimedFault(1_000 * MS, 3_000 * MS, fault)));
    return textOf(faults, history);
  }

  private static String textOf(FaultSchedule faults, HistoryRecorder history) {
    return ClientWaits.text(
        FabricFile.read(Path.of(System.getProperty("quorate.root"), "fabrics/wan-three-kv.yaml")),
        Workload.DEFAULT,
        faults,
        history.history());
  }

  @Test
  void theWaitOfAnOpenRequestIsUnknown() {
    HistoryRecorder history = new HistoryRecorder();
    history.invoke(0, "read", null, MS);

    assertThat(textOf(FaultSchedule.NONE, history))
        .isEqualTo("unknown, with 1 request open at the end");
  }

  @Test
  void aFullDiskOfOneMemberExcusesNoWait() {
    assertThat(waitingThrough(new Fault.DiskFull("S1")))
        .startsWith("3,100 ms; with a way to a healthy quorum 3,000 ms, BEYOND the bound");
  }

  @Test
  void aCrashOfTheOnlySwitchOnTheWayDoes() {
    assertThat(waitingThrough(new Fault.Crash("S1")))
        .startsWith("3,100 ms; with a way to a healthy quorum 100 ms, within the bound");
  }
}
