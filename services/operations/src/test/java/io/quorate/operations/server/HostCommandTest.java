package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.operations.OperationFailure;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostCommandTest {
  @ParameterizedTest
  @CsvSource({
    "0,",
    "143,",
    "0, ./stop",
    "143, ./stop",
    "130, pkill -INT java",
    "130, true",
    "1, true",
    "128, true",
    "255, true"
  })
  void anOrderlyEndIsAccepted(int code, @Nullable String shutDown) {
    assertThatCode(() -> end(code, shutDown)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"139,, 11", "134,, 6", "130,, 2", "137, ./stop, 9", "139, true, 11"})
  void aCrashIsRefusedWhateverHasEndedTheServer(int code, @Nullable String shutDown, int signal) {
    assertThatThrownBy(() -> end(code, shutDown))
        .isInstanceOf(OperationFailure.class)
        .hasMessage("the server has crashed as it ended, with signal %s: saving", signal);
  }

  @ParameterizedTest
  @CsvSource({"1,", "255,", "1, ./stop"})
  void anotherExitCodeIsAFailedSave(int code, @Nullable String shutDown) {
    assertThatThrownBy(() -> end(code, shutDown))
        .isInstanceOf(OperationFailure.class)
        .hasMessageContainingAll("exited with " + code, "saving", "--shut-down true");
  }

  private static void end(int code, @Nullable String shutDown) {
    HostCommand.requireOrderlyEnd(code, shutDown, () -> "saving");
  }
}
