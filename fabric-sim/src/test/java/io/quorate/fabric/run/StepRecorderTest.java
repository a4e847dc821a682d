package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class StepRecorderTest {
  private static final Message FRAME = new Message.Accept(new Ballot(0, 2), 0, Value.NOOP);

  private final StepRecorder steps = new StepRecorder(3, true);

  private void sendAtATick() {
    steps.ticked(1);
    steps.sent(1, 2);
  }

  private List<MemberStep.Cause> causes() {
    List<MemberStep.Cause> causes = new ArrayList<>();
    while (steps.hasFinished()) {
      causes.add(Objects.requireNonNull(steps.take()).cause());
    }
    return causes;
  }

  @Test
  void aProtocolMayAnswerAtTheNextTick() {
    steps.received(1, 2, FRAME);
    sendAtATick();
    sendAtATick();

    assertThat(causes()).containsExactly(MemberStep.Cause.MESSAGE, MemberStep.Cause.TIMER);
  }

  @Test
  void butNotOneThatHasAnsweredAtOnce() {
    steps.received(1, 2, FRAME);
    steps.sent(1, 2);
    steps.received(1, 2, FRAME);
    sendAtATick();

    assertThat(causes()).containsExactly(MemberStep.Cause.MESSAGE, MemberStep.Cause.TIMER);
  }
}
