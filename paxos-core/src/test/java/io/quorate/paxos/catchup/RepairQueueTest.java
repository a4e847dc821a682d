package io.quorate.paxos.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.state.EffectSink;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What many ask for at once comes by and by, and nobody has to ask again. */
final class RepairQueueTest {

  private final RepairQueue queue = new RepairQueue();
  private final List<Effect> told = new ArrayList<>();
  private final EffectSink out = new EffectSink(told, true);

  private void ask(int asker, long fromSlot) {

    long[] next = {fromSlot};
    queue.add(
        asker,
        new Repair(fromSlot, FlowControl.BATCH),
        effects -> {
          boolean isLeft = next[0] < fromSlot + FlowControl.BATCH;
          if (isLeft) {
            effects.add(new Effect.Send(asker, new Chosen(next[0]++, Value.NOOP)));
          }
          return isLeft ? 1 : 0;
        },
        out);
  }

  private void tick() {

    queue.tick(out);
  }

  private void askForAllThatIsSaved() {
    for (int batch = 0; batch < 4; batch++) {
      ask(2, (long) batch * FlowControl.BATCH);
    }
    assertThat(told).hasSize(4 * FlowControl.BATCH);
    told.clear();
  }

  @Test
  void whatIsAskedBeyondATicksWorthWaits() {
    askForAllThatIsSaved();
    ask(2, 10_000);
    ask(2, 20_000);
    assertThat(told).isEmpty();

    tick();
    assertThat(told).hasSize(RepairQueue.EACH_TICK);
    tick();
    assertThat(told).hasSize(2 * FlowControl.BATCH);
  }

  @Test
  void thoseWhoAskTakeTurns() {
    askForAllThatIsSaved();
    ask(2, 10_000);
    ask(2, 20_000);
    ask(3, 10_000);
    tick();

    assertThat(told.subList(0, 6))
        .extracting(each -> ((Effect.Send) each).to())
        .containsExactly(3, 2, 3, 2, 3, 2);
  }

  @Test
  void aQuestionThatWaitsIsAnsweredOnce() {
    askForAllThatIsSaved();
    ask(2, 10_000);
    ask(2, 10_000);
    for (int tick = 0; tick < 5; tick++) {
      tick();
    }
    assertThat(told).hasSize(FlowControl.BATCH);
  }
}
