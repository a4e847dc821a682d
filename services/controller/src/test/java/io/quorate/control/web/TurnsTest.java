package io.quorate.control.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.access.Caller;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TurnsTest {

  private static final Caller RED = new Caller("red", Caller.Role.MEMBER);
  private static final Caller BLUE = new Caller("blue", Caller.Role.MEMBER);

  private final Turns turns = new Turns(8);
  private final List<Caller> started = new ArrayList<>();

  private boolean send(Caller caller) {
    return turns.await(caller, () -> started.add(caller));
  }

  @Test
  void aProjectWithManyRequestsIsRefusedAndDelaysNoOther() {
    for (int i = 0; i <= Turns.WAITING_PER_PROJECT; i++) {
      assertThat(send(RED)).isTrue();
    }

    assertThat(send(RED)).isFalse();
    assertThat(send(BLUE)).isTrue();
    assertThat(started).containsExactly(RED, BLUE);
  }

  @Test
  void aFreeTurnGoesToTheProjectThatHasWaitedLongest() {
    for (int i = 0; i < 20; i++) {
      send(Caller.ADMINISTRATOR);
    }
    send(BLUE);

    turns.pass(Caller.ADMINISTRATOR);
    turns.pass(Caller.ADMINISTRATOR);

    assertThat(started).hasSize(10).contains(BLUE);
  }
}
