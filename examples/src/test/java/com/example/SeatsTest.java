package com.example;

import io.quorate.testkit.Trial;
import org.junit.jupiter.api.Test;

class SeatsTest {

  @Test
  void followsTheModel() {
    Trial.service(Seats::new).model(new SeatsModel()).runs(5).check();
  }
}
