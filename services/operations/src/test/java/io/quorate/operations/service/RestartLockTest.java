package io.quorate.operations.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.Live;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Live
final class RestartLockTest {

  @Test
  void noAutomaticRestartBeginsDuringACommand(@TempDir Path runDirectory) {
    RestartLock lock = new RestartLock(runDirectory);

    try (var _ = lock.putOff()) {
      assertThat(lock.attempt()).isEmpty();
      lock.putOff().close();
      lock.await().close();
      assertThat(lock.attempt()).isEmpty();
    }

    try (var _ = lock.attempt().orElseThrow()) {
      assertThat(lock.attempt()).isEmpty();
    }
  }
}
