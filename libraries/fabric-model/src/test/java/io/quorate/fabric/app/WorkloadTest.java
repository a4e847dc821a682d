package io.quorate.fabric.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadTest {

  @Test
  void what_is_left_out_has_its_default() {
    assertThat(Workload.parse("kv")).isEqualTo(Workload.DEFAULT);
    Workload workload = Workload.parse("kv:clients=7, keys=3,reads=90,think=250us");
    assertThat(workload.processesPerClient()).isEqualTo(7);
    assertThat(workload.keys()).isEqualTo(3);
    assertThat(workload.readPercent()).isEqualTo(90);
    assertThat(workload.thinkNs()).isEqualTo(250_000);
    assertThat(workload.timeoutNs()).isEqualTo(Workload.DEFAULT.timeoutNs());
  }

  @Test
  void its_first_word_is_what_clients_and_hosts_speak() {
    Workload workload = Workload.parse("memcached:keys=3");
    assertThat(workload.protocol()).isEqualTo(Protocol.MEMCACHED);
    assertThat(workload.toString()).startsWith("memcached:clients=2,keys=3");
    assertThat(Workload.parse(workload.toString())).isEqualTo(workload);
  }

  @Test
  void the_longest_timeout_follows_the_first_unless_given() {
    assertThat(Workload.parse("kv:timeout=1s").timeoutMaxNs()).isEqualTo(8_000_000_000L);
    assertThat(Workload.parse("kv:timeout=1s,timeout-max=2s").timeoutMaxNs())
        .isEqualTo(2_000_000_000L);
  }

  @Test
  void its_text_reads_back() {
    Workload workload =
        Workload.parse(
            "kv:clients=9,readers=4,askers=2,requests=70,puts=0,cas=1000,think=0,timeout=1500us,sharing=3,bytes=9");
    assertThat(Workload.parse(workload.toString())).isEqualTo(workload);
    assertThat(Workload.parse(Workload.DEFAULT.toString())).isEqualTo(Workload.DEFAULT);
  }

  @Test
  void a_rate_takes_the_place_of_the_pause_and_survives_copies() {
    Workload workload = Workload.parse("kv:rate=20000");
    assertThat(workload.toString())
        .contains("clients=4096", ",rate=20000,")
        .doesNotContain("think");
    assertThat(Workload.parse(workload.toString())).isEqualTo(workload);
    assertThat(workload.withSharing(2).listing(List.of()).rate()).isEqualTo(20_000);
    assertThat(Workload.DEFAULT.toString()).contains(",think=1ms,").doesNotContain("rate");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      value = {
        "sql:keys=1|unknown kind \"sql\"",
        "''|unknown kind",
        "Redis|did you mean \"redis\"?",
        "kv:bytes=1MiB|bytes is out of range",
        "kv:keys=5%|write a whole number",
        "kv:|\"\" is not of the form setting=value",
        "kv:keys|\"keys\" is not of the form setting=value",
        "kv:client=2|did you mean \"clients\"?",
        "kv:keys=two|setting keys cannot be \"two\"; write a whole number",
        "kv:keys=5ms|setting keys cannot be \"5ms\"",
        "kv:think=5|setting think: \"5\" has no unit; write a number and ns",
        "kv:think=5h|setting think: \"5h\" is out of range",
        "kv:keys=0|keys is out of range; write a value from 1 to 100000",
        "kv:keys=99999999999|keys is out of range; write a value from 1 to 100000",
        "kv:keys=5,clients=2,keys=6|setting keys is given twice; remove one of them",
        "kv:timeout=2h|timeout: \"2h\" is out of range",
        "kv:reads=101|reads is out of range",
        "kv:readers=4097|readers is out of range",
        "kv:askers=0|askers is out of range",
        "kv:requests=1000001|requests is out of range",
        "kv:keys=9999999999999|keys is out of range",
        "kv:puts=0,appends=0,cas=0,deletes=0|puts, appends, cas and deletes are all 0",
        "kv:timeout=2s,timeout-max=1s|timeout-max is out of range",
        "kv:rate=0|rate is out of range; write a value from 1 to 10000000",
        "kv:rate=99999999999|rate is out of range",
        "kv:rate=10,think=0|leave out rate or think",
        "kv:rate=10,clients=4097|clients is out of range; write a value from 1 to 4096",
        "kv:clients=1001|clients is out of range; write a value from 1 to 1000",
        "kv:sharing=0|sharing is out of range",
        "kv:bytes=1001|bytes is out of range",
      })
  void what_is_wrong_is_said_in_one_line(String text, String message) {
    assertThatThrownBy(() -> Workload.parse(text))
        .isInstanceOf(BadFile.class)
        .hasMessageStartingWith("workload \"" + text + "\": ")
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }

  @Test
  void sizesAndPercentagesMayHaveTheirUnits() {
    assertThat(Workload.parse("redis:bytes=1MiB,reads=20%"))
        .isEqualTo(Workload.parse("redis:bytes=1048576,reads=20"));
  }
}
