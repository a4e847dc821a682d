package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.operations.OperationFailure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UserServerTest {
  /** A running server may delete a file while du reads its folder. */
  private static final String WARNING =
      "du: cannot access '/data/h1.files/temp-4711.rdb': No such file or directory\n";

  @ParameterizedTest
  @CsvSource({"4, 8192, 0", "4, 8192, 2", "3145728, 6442450944, 0"})
  void aRestartNeedsRoomForTwoCopiesAndNoMore(long kib, long neededBytes, int warnings) {
    String usage = WARNING.repeat(warnings) + kib + "\t/data/h1.files\n";

    assertThatCode(() -> UserServer.requireRoomForTwoCopies(usage, neededBytes))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> UserServer.requireRoomForTwoCopies(usage, neededBytes - 1))
        .isInstanceOf(OperationFailure.class)
        .hasMessageContaining("no room for two more copies");
  }
}
