package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.plan.FlowBook;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SamplingFileTest {
  @Test
  void aWrittenFileReadsBack() {
    Fabric fabric =
        TestFabrics.changed(
            "wan-three-sampled",
            "on: [S1, S2], one",
            "on: S1, cookie: 0xFFFFFFFFFFFFFFFF, table: 1, copy: no, one");
    assertThat(TestFabrics.parse(FabricFile.write(fabric)).sampling())
        .isNotNull()
        .usingRecursiveComparison()
        .ignoringFields("flows.source")
        .isEqualTo(fabric.sampling());
  }

  @Test
  void theBuilderTakesTheSameKeys() {
    Fabric fabric =
        Fabric.builder("small")
            .switches("W", "S")
            .clients("W", "c")
            .serviceHosts("S", "h")
            .link("W", "S")
            .group("S")
            .sampling("{collector: '[::1]', counters: never}")
            .build();
    assertThat(TestFabrics.parse(FabricFile.write(fabric)).sampling())
        .isEqualTo(new Sampling(new Endpoint("::1", 6343), 128, 0, List.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "one-in: 64 | one-in: 0 | from 1 to 65535",
        "name: votes | name: service | is already used",
        "on: [S1, S2] | on: [S9] | there is no switch",
        "udp,tp_dst | udp,tp_dts | test.yaml:12",
        "match: dropped | match: dropped, cookie: 1 | by cookie",
        "match: dropped | match: dropped, copy: yes | cannot be copied",
        "match: dropped | table: 238 | from 0 to 237",
        "127.0.0.1:6343 | example.org:6343 | not an IP address",
        "127.0.0.1:6343 | 127.0.0.1:70000 | not an IP address",
        "header: 128 | header: 9000 | from 14 to 256"
      })
  void mistakesAreRefused(String right, String wrong, String message) {
    assertThatThrownBy(() -> new FlowBook(TestFabrics.changed("wan-three-sampled", right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }

  @Test
  void appsBesidePaxosAndTheSamplersTablesAreRefused() {
    assertThatThrownBy(() ->
            new FlowBook(
                TestFabrics.parse(
                    TestFabrics.text("campus").replace("table: 20", "table: 240"), "sampling: {}")))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(
            "\"L3\" has table 240, but tables 238 and above are reserved for sampling");

    assertThatThrownBy(() ->
            new FlowBook(
                TestFabrics.withFlows("wan-three-sampled", "add-flow S1 table=240,actions=drop")))
        .hasMessageContaining("tables 238 and above");
  }
}
