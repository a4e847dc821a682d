package io.quorate.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class EntryTest {
  @Test
  void theKeyOnIsReadAfterYaml11HasMadeItTrue() {
    Entry host = YamlFile.parse(new TextFile("f.yaml", "true: S1\n"));

    assertThat(host.fields("a host", List.of("on")).need("on", "on: S1").text("a switch"))
        .isEqualTo("S1");
  }
}
