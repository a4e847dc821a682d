package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.WrongDiskSchedule;
import io.quorate.paxos.cluster.WrongDiskSchedule.Reached;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random schedules with wrong disks; {@code -Dschedules=N -Dfrom=SEED} runs more, or others. */
@Tag("slow")
final class WrongDiskSchedulesTest {

  @Tag("long")
  @Test
  void noWriteIsLostAndNoHealthyMemberIsDisowned() {
    long from = Long.getLong("from", 0);
    int schedules = Integer.getInteger("schedules", Rounds.of(100));
    Map<Reached, Integer> reached = new EnumMap<>(Reached.class);

    for (long seed = from; seed < from + schedules; seed++) {
      WrongDiskSchedule.run(seed).forEach(each -> reached.merge(each, 1, Integer::sum));
    }

    for (Reached each : Reached.values()) {
      assertThat(reached.getOrDefault(each, 0))
          .as("%s", each)
          .isGreaterThanOrEqualTo(schedules / 10);
    }
  }
}
