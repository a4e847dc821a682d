package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class LastingOptionsTest {
  @Test
  void machinesWithoutKeysAreRefusedOnlyARestartThatTheUserHasAskedFor() {
    LastingOptions asked = CommandLine.populateCommand(new LastingOptions(), "--data-in-files");

    assertThatThrownBy(asked::withoutSharedKey).hasMessageContaining("needs --keys");
    assertThatCode(new LastingOptions()::withoutSharedKey).doesNotThrowAnyException();
  }
}
