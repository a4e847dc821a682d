package com.example;

import io.quorate.testkit.Trial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SeatsTest {

  @Test
  void followsTheModel() {
    Trial.service(Seats::new).model(new SeatsModel()).runs(5).check();
  }
}
