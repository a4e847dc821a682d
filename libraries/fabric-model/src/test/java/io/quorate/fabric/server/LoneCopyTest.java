package io.quorate.fabric.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoneCopyTest {

  @Test
  void aSearchMayBacktrackPastARequestThatThrew() {
    LoneCopy model = new LoneCopy(() -> request -> Integer.toString(2 * Integer.parseInt(request)));
    LoneCopy.Requests afterThrow = model.next(model.initial(), "no number").state();

    assertThat(model.next(afterThrow, "1").answer()).isEqualTo("2");
    assertThat(model.next(afterThrow, "2").answer()).isEqualTo("4");
  }
}
