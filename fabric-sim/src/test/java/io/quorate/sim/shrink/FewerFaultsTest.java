package io.quorate.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.fault.TimedMoment;
import java.util.List;
import org.junit.jupiter.api.Test;

class FewerFaultsTest {

  private final Moment pauseBegins = new Moment.Begins("pause S1", 1);
  private final TimedFault pause = new TimedFault(100, 50, new Fault.Pause("S1"));
  private final TimedFault crash = new TimedFault(7, 30, new Fault.Crash("S2"), pauseBegins, null);
  private final List<TimedMoment> moments = List.of(new TimedMoment(100, pauseBegins));

  @Test
  void aFaultWhoseTriggerIsRemovedKeepsItsTime() {
    assertThat(FewerFaults.keeping(List.of(crash), moments).faults())
        .containsExactly(new TimedFault(107, 30, crash.fault()));
  }

  @Test
  void aFaultWhoseTriggerStaysStillWaitsForIt() {
    assertThat(FewerFaults.keeping(List.of(pause, crash), moments).faults())
        .containsExactly(pause, crash);
  }

  @Test
  void aFaultThatNeverStartedGoesWithItsTrigger() {
    assertThat(FewerFaults.keeping(List.of(crash), List.of()).faults()).isEmpty();
  }
}
