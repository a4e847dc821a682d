package io.quorate.ovs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupObserversTest {

  /** The recordings of a member's earlier starts may have been deleted for lack of room. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 0"})
  void onlyARestartedMemberMayBeginWithALaterSlot(int incarnation, int violations) {
    List<Breach> found = new ArrayList<>();
    GroupObservers.Incarnation life = new GroupObservers(found::add, 1, SlotLog.NONE).life(1);
    Value value = Value.of(1, 1, new byte[1]);

    life.started(incarnation);
    life.delivered(new Effect.Deliver(40, 0, true, value, Execution.Outcome.EXECUTED, 0));

    assertThat(found).hasSize(violations);
  }
}
