package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import java.time.Duration;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class CostlyFilesTest {

  @Test
  @Tag("long")
  void filesMadeToTakeLongAreRefusedSoon() {
    String depth = "[".repeat(TextFile.BYTES_MAX);
    String keys = "{a: ".repeat(TextFile.BYTES_MAX / 4);
    String list = "switches: [" + "a,".repeat(TextFile.BYTES_MAX / 2 - 10) + "]";
    String laughs =
        "fabric: a\nswitches:\n  - &a [x, x, x, x, x, x, x, x, x]\n"
            + "  - &b [*a, *a, *a, *a, *a, *a, *a, *a]\n".repeat(10_000);

    for (String hostile : new String[] {depth, keys, list, laughs}) {
      TextFile file = new TextFile("x.yaml", hostile);
      Assertions.assertTimeoutPreemptively(
          Duration.ofMinutes(10),
          () -> assertThatThrownBy(() -> FabricFile.parse(file)).isInstanceOf(BadFile.class));
    }
  }
}
