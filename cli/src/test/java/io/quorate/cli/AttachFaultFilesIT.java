package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code attach} with the shipped fault files. */
@Tag("long")
final class AttachFaultFilesIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clock_runs_away",
        "everything_live",
        "fail_over",
        "hosts_fail",
        "leader_dies",
        "power_cut",
        "replace_a_switch",
        "rolling_reboots",
        "rough_weather"
      })
  void aShippedFaultFilePlays(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_networks.py"), "Faults.test_" + name);
  }
}
