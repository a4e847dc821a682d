package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code attach} beside real Mininets. The cases are in Python, as its users write theirs. */
final class AttachIT extends BesideMininet {

  @Test
  void theExampleGivesItsVerdict() throws IOException, InterruptedException {
    Invocation result = python(Invocation.ROOT.resolve("mininet/example.py"));
    assertThat(result.out()).contains("example 3 ok Beowulf,Grendel,Hrothgar,");
    assertThat(result.field("history")).isEqualTo("linearizable");
  }

  @Test
  @Tag("long")
  void aWrongServerGetsExitCodeOne() throws IOException, InterruptedException {
    python(CASES.resolve("test_attach.py"), "InAScript.test_wrong_server");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"test_persian_digits", "test_a_fault_that_never_began"})
  void theExitCodeFitsTheRun(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_attach_exit.py"), "Exit." + name);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "AtThePrompt.test_ctrl_c",
        "AtThePrompt.test_duration_and_faults",
        "AtThePrompt.test_switch_stops_and_mininet_exits",
        "AtThePrompt.test_clean_restores_a_link",
        "AsTheManualSays.test_memcached",
        "InAScript.test_one_wrong_server",
        "InAScript.test_restarted_server",
        "InAScript.test_the_logs_clock",
        "InAScript.test_redis",
        "InAScript.test_pcap4j",
        "InAScript.test_long_datagrams",
        "InAScript.test_faults_of_hosts",
        "InAScript.test_wrong_reply_to_a_write",
        "InAScript.test_failure_keeps_the_recordings",
        "InAScript.test_what_is_not_checked",
        "InAScript.test_memcached",
        "InAScript.test_client_that_never_stops",
        "InAScript.test_errors"
      })
  void beside(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_attach.py"), name);
  }
}
