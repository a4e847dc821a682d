package io.quorate.fabric.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults whose times are named by what happens. */
class MomentsInFaultFilesTest {

  private static final Fabric GROUPS = FaultFileTest.fabric("two-groups");
  private static final long MS = 1_000_000;

  private static FaultSchedule parse(String... faults) {
    return FaultFileTest.parse("faults:\n  - {" + String.join("}\n  - {", faults) + "}\n", GROUPS);
  }

  private static TimedFault only(String when) {
    return parse("at: " + when + ", pause: S3, for: 5ms").faults().getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "when S2 first leads; when S2 first leads",
        "when S2 leads; when S2 first leads",
        "When  S2 leads for the second time; when S2 leads for the 2nd time",
        "when S2 leads for the 11th time in group 1; when S2 leads for the 11th time",
        "when S4 first leads in group 2 + 3 ms; when S4 first leads in group 2 + 3ms",
        "when slot 40 is decided+1.5ms; when slot 40 is decided + 1.5ms",
        "when slot 0 is decided in group 2; when slot 0 is decided in group 2",
      })
  void aMomentIsReadAsPeopleWriteItAndWrittenInOneWay(String written, String printed) {
    TimedFault timed = only(written);

    assertThat(timed.describe()).isEqualTo(printed + " pause S3 for 5ms");
    assertThat(timed.isTimed()).isFalse();
    assertThat(timed.endNs()).isEqualTo(TimedFault.UNTIL_HEALED);
    FaultSchedule schedule = new FaultSchedule(List.of(timed));
    assertThat(FaultFileTest.parse(FaultFile.write(schedule), GROUPS)).isEqualTo(schedule);
  }

  @Test
  void aTimeAfterAMomentIsCountedFromIt() {
    assertThat(only("when S2 first leads + 3ms"))
        .isEqualTo(
            new TimedFault(
                3 * MS,
                5 * MS,
                new Fault.Pause("S3"),
                new Moment.Leads(Moment.FIRST_GROUP, "S2", 1),
                null));
  }

  @Test
  void faultsBeginAndEndWithOthers() {
    FaultSchedule schedule =
        parse(
            "at: when delay S1-S2 +250us ends + 1ms, crash: S1, until: S2 first leads + 2ms",
            "at: 1s, delay: {link: S1-S2, extra: 250us}, for: 10ms",
            "at: when partition S1 begins, flow-wipe: S2",
            "at: 2s, partition: {from: [S1], to: [S2, S3]}, until: when crash S1 begins");

    assertThat(schedule.faults().stream().map(TimedFault::describe))
        .as("those with a time come first")
        .containsExactly(
            "1s delay S1-S2 +250us for 10ms",
            "2s partition S1 | S2 S3 until crash S1 begins",
            "when delay S1-S2 +250us ends + 1ms crash S1 until S2 first leads + 2ms",
            "when partition S1 begins flow-wipe S2");
    assertThat(FaultFileTest.parse(FaultFile.write(schedule), GROUPS)).isEqualTo(schedule);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "at: when S2 wins, crash: S1; 'S2 wins' is not a moment of a run",
        "at: when S9 leads, crash: S1; 'S9' is not a member of Paxos group 1",
        "at: when S2 leads in group 7, crash: S1; there is no group 7",
        "at: when S2 leads for the last time, crash: S1; 'last' is not an ordinal number",
        "at: when S2 leads + soon, crash: S1; 'soon'",
        "at: when crash S2 ends, crash: S1; no fault in this file triggers 'crash S2 ends'",
        "at: when crash S1 ends for the 2nd time, crash: S1; no fault in this file",
        "at: 1s, crash: S1, for: 1s, until: S2 leads; a fault cannot have both 'for' and 'until'",
        "at: 1s, reboot: S1, until: S2 leads; a reboot is instantaneous and has no duration",
        "at: 1s, crash: S1, until: 2s; '2s' is not a moment of a run",
      })
  void whatIsNoMomentIsRefusedInOneLine(String fault, String complaint) {
    assertThatThrownBy(() -> parse(fault))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(complaint.replace('\'', '"'));
  }

  @Test
  void withoutAFaultThoseThatWaitForItAreGoneToo() {
    FaultSchedule schedule =
        parse(
            "at: 1s, crash: S1, until: pause S2 begins",
            "at: 2s, pause: S2, for: 1ms",
            "at: when pause S2 ends, pause: S3, for: 1ms",
            "at: when pause S3 ends, flow-wipe: S3");
    List<TimedFault> others = new ArrayList<>(schedule.faults());
    others.remove(1);

    assertThat(FaultSchedule.keeping(others).faults().stream().map(TimedFault::describe))
        .containsExactly("1s crash S1 until healed");
  }
}
