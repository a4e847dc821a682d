package io.quorate.testkit.example;

import io.quorate.testkit.Trial;
import org.junit.jupiter.api.Test;

class ExpiringLockTest {

  @Test
  void copiesActAsOne() {
    Trial.service(ExpiringLock::new).runs(5).requests(random -> "take").check();
  }
}
