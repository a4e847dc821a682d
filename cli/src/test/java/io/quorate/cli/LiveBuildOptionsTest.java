package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.FabricFile;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.LaunchOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code live up}, {@code live join} and {@code live run} choose a server's mode in one place. */
@Tag("real")
final class LiveBuildOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "--server=shop, false, true",
    "--server=shop --no-deterministic, false, false",
    "--server=shop, true, false",
    "--server=shop --tcp, true, true",
    "--no-record, false, false"
  })
  void aServerIsDeterministicUnlessTheUserOrItsLogSaysOtherwise(
      String words, boolean hasPlainLog, boolean isDeterministic) {
    assertThat(parsed(words).launch(false, hasPlainLog).hosts().isDeterministic())
        .isEqualTo(isDeterministic);
  }

  @ParameterizedTest
  @CsvSource({
    "--tcp, contradicts --deterministic and --tcp",
    "--deterministic, contradicts --deterministic and --tcp",
    "--ignore-seccomp, needs deterministic mode",
    "--revision=4, needs deterministic mode"
  })
  void anOptionOfDeterministicModeIsRefusedOnlyOutsideIt(String option, String words) {
    LiveBuildOptions plain = parsed("--server=shop --no-deterministic " + option);

    assertThatThrownBy(() -> plain.launch(false, false)).hasMessageContaining(words);
    assertThat(parsed("--server=shop " + option).launch(false, false).hosts().isDeterministic())
        .isTrue();
  }

  /** Only a limited log gets images often enough to keep the size of {@code --host-log}. */
  @ParameterizedTest
  @CsvSource({", DISK", "/opt/criu, LIMITED_DISK"})
  void theLogOfARecipeWithFilesIsLimitedOnlyIfImagesTrimIt(Path criu, Upkeep.Storage storage) {
    Path recipe = Invocation.ROOT.resolve("examples/servers/redis");
    LaunchOptions launch =
        parsed("--tcp --host-log=16MiB --server=" + recipe.resolve("serve")).launch(true, false);
    HostOptions hosts = launch.hosts();
    if (criu != null) {
      hosts = hosts.with(criu, null, hosts.start(), hosts.ownFiles()).on(storage);
    }

    HostOptions lasting =
        new LastingOptions()
            .addTo(launch.withHosts(hosts), FabricFile.read(recipe.resolve("fabric.yaml")))
            .hosts();

    assertThat(lasting.restartsByItself()).isTrue();
    assertThat(lasting.upkeep().storage()).isEqualTo(storage);
  }

  private static LiveBuildOptions parsed(String words) {
    return CommandLine.populateCommand(
        new LiveBuildOptions(), (words + " --criu=none").split(" ", -1));
  }
}
