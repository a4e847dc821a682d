package io.quorate.operations.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.ovs.run.TestFabric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredKeysTest {

  private static final Path STORED = TestFabric.SHIPPED.resolve("wan-three.yaml");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          60..120 ticks | 90..180 ticks    | none
          300us..450us  | 1ms..2ms         | none
          tick: 1ms     | batch: 1         | none
          c2, c3]       | c2, c3, c4]      | hosts: the ip of h1, which was 10.0.0.4
          port: 7000    | port: 7001       | service: port
          : durable     | : volatile       | paxos: durability
          [h7, h8, h9]  | [h7, h8]         | hosts: h9
          """)
  void namesTheKeyThatMustNotChange(String old, String now, String key, @TempDir Path folder)
      throws IOException {
    String text = Files.readString(STORED);
    assertThat(text).contains(old);
    Fabric changed =
        FabricFile.read(Files.writeString(folder.resolve("changed.yaml"), text.replace(old, now)));

    assertThat(StoredKeys.firstChanged(FabricFile.read(STORED), changed).orElse("none"))
        .isEqualTo(key);
  }

  @Test
  void dataAndMachinesOfAReleaseWithoutBatchesFitTheSameFile() {
    Fabric now = FabricFile.read(STORED);
    String before =
        FabricFile.write(now)
            .replace("in-flight: 32768 slots", "in-flight: 16777216 slots")
            .replace("batch: 64 values", "batch: 1 values");
    Fabric stored = FabricFile.parse(new TextFile("stored", before));

    assertThat(stored).isNotEqualTo(now);
    assertThat(StoredKeys.firstChanged(stored, now)).isEmpty();
    assertThat(FabricFile.shared(now)).isEqualTo(before).isEqualTo(FabricFile.shared(stored));
  }

  /** Until release 0.8.0 the default was 5%. Members must agree on it, and their logs record it. */
  @Test
  void dataOfTheFormerDefaultDriftOpensOnceTheFileNamesIt(@TempDir Path folder) throws IOException {
    Path named = TestFabric.SHIPPED.resolve("wan-three-kv-leases.yaml");
    Path plain =
        Files.writeString(
            folder.resolve("plain.yaml"), Files.readString(named).replace("  drift: 5%\n", ""));
    Fabric stored =
        FabricFile.read(
            Files.writeString(
                folder.resolve("stored.yaml"), FabricFile.write(FabricFile.read(named))));

    assertThat(StoredKeys.firstChanged(stored, FabricFile.read(plain)))
        .contains("paxos: drift: 5%");
    assertThat(StoredKeys.firstChanged(stored, FabricFile.read(named))).isEmpty();
  }
}
