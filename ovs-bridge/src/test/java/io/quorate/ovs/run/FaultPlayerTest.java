package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class FaultPlayerTest {

  @Test
  void faultsOfTheSameTimeBeginInTheOrderOfTheSchedule() {
    List<Fault> faults = Stream.of("S1", "S2", "S3", "S4").<Fault>map(Fault.HandOver::new).toList();
    FaultSchedule schedule =
        new FaultSchedule(faults.stream().map(each -> new TimedFault(0, 0, each)).toList());
    List<Fault> begun = new ArrayList<>();

    new FaultPlayer((fault, _) -> begun.add(fault), _ -> {})
        .play(schedule, System.nanoTime(), 1, _ -> true);

    assertThat(begun).isEqualTo(faults);
  }
}
