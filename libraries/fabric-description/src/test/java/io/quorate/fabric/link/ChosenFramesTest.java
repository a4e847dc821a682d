package io.quorate.fabric.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that name particular frames, from the fault file to the order of arrival. */
final class ChosenFramesTest {

  private static final Fabric FABRIC = TestFabrics.shipped("wan-three");
  private static final Link LINK =
      new Link("S1-S2", "S1", "S2", new Latency.Constant(1_000), 0, 100, 0, false);

  private record Arrival(long atNs, int number) {}

  private static FaultSchedule parse(String text) {
    return FaultFile.parse(TextFile.of("x.yaml", text.getBytes(UTF_8)), FABRIC);
  }

  private static FaultSchedule schedule(String settings) {
    return parse("faults:\n- {at: 0ms, frames: {link: S1-S2, " + settings + "}}");
  }

  /** Sends frames 1 to {@code count} from S1, a millisecond apart. */
  private static String arrivals(Impairment impairment, int count) {
    Medium medium = new Medium(new SeededRandom(1), LINK, "S1->S2", false);
    medium.impose(impairment);
    List<Arrival> all = new ArrayList<>();
    for (byte number = 1; number <= count; number++) {
      if (medium.admit(number * 1_000_000L, 1) == null) {
        medium.carry(new byte[] {number}, (atNs, _, frame) -> all.add(new Arrival(atNs, frame[0])));
      }
    }
    return all.stream()
        .sorted(Comparator.comparingLong(Arrival::atNs))
        .map(each -> each.number + "@" + each.atNs / 1_000_000)
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop: [S1/2, S2/3]       | 1@1 3@3 4@4",
        "duplicate: [S1/1]        | 1@1 1@1 2@2 3@3 4@4",
        "delay: [S1/1], by: 2.5ms | 1@3 2@3 3@3 4@4",
        "hold: [S1/1], by: 2.5ms  | 2@2 3@3 1@3 4@4"
      })
  void onlyTheNamedFramesAreHarmed(String settings, String expected) {
    FaultSchedule schedule = schedule(settings);
    Fault.Frames fault = (Fault.Frames) schedule.faults().getFirst().fault();

    assertThat(arrivals(new Impairment.Chosen(fault), 4)).isEqualTo(expected);
    assertThat(parse(FaultFile.write(schedule))).isEqualTo(schedule);
  }

  @Test
  void thePredictedFramesAreThoseThatARandomLossDrops() {
    Fault.Loss loss = new Fault.Loss("S1-S2", 0.3);
    Fault.Frames named =
        new Fault.Frames(
            "S1-S2", FrameHarm.DROP, Medium.struck(new SeededRandom(1), LINK, "S1", loss, 50), 0);

    assertThat(arrivals(new Impairment.Chosen(named), 50))
        .isEqualTo(arrivals(new Impairment.Loss(0.3), 50));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop: [S3/1]          | is not a frame of link S1-S2",
        "drop: [S1/0]          | is not a frame of link S1-S2",
        "drop: []              | empty",
        "drop: [S1/1], by: 1ms | only delay and hold take a time",
        "hold: [S1/1]          | by: 2ms"
      })
  void aMistakeIsNamed(String settings, String complaint) {
    assertThatThrownBy(() -> schedule(settings))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(complaint);
  }
}
