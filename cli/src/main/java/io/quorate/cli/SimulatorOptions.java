package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.plan.RoundTrips;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds what decides a simulated run, but is chosen for a live fabric when that is built. */
final class SimulatorOptions extends ScenarioOptions {

  @Option(
      names = DETERMINISTIC,
      description =
          "Give the servers their clock and their random numbers from the log. The built-in kv"
              + " server then also has timers (docs/test/simulator.md).")
  private boolean deterministic;

  @Option(
      names = LASTING,
      description =
          "With randomized settings, give every seed a service on disks, with power cuts, images and"
              + " fatal requests (docs/test/simulator.md). Default: one seed in 16.")
  private boolean lasting;

  @Mixin final ServerOptions server = new ServerOptions();

  @Option(
      names = "--requests",
      converter = ShippedRecipes.InputFile.class,
      paramLabel = "FILE",
      description =
          "What clients send to the real server: a request on each line, or a recording"
              + " from qualify --record. Default: the requests of --workload.")
  private @Nullable Path requests;

  @Override
  @Nullable RealServer realServer(Workload asked) {
    return server.read(asked, requests);
  }

  @Override
  List<String> serverWords(boolean isAbsolute) {
    List<String> words = new ArrayList<>(server.words(isAbsolute));
    if (requests != null) {
      words.addAll(
          List.of("--requests", (isAbsolute ? requests.toAbsolutePath() : requests).toString()));
    }
    return words;
  }

  @Override
  RoundTrips roundTrips(Fabric fabric) {
    return RoundTrips.simulated(fabric);
  }

  @Override
  boolean isDeterministic() {
    return deterministic;
  }

  @Override
  boolean isLasting() {
    return lasting;
  }
}
