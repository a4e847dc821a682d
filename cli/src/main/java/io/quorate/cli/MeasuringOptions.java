package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.run.ProvidedController;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how a run is measured. */
final class MeasuringOptions {

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Leave this beginning of the load out of throughput and latency; 0s leaves out nothing."
              + " Default: the first tenth.")
  private @Nullable Long warmUpNs;

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Count the answers in intervals of this length, for the JSON's over-time.")
  private @Nullable Long intervalNs;

  MeasureOptions read(long durationNs) {
    return new MeasureOptions(warmUpNs, intervalNs).fitting(durationNs);
  }

  MeasureOptions read(Fabric fabric, long durationNs) {
    MeasureOptions options = read(durationNs);
    if (!options.equals(MeasureOptions.DEFAULT)
        && (!fabric.hasPaxos() || ProvidedController.isIn(fabric))) {
      throw BadFile.whole(
          options.arguments().strip(),
          fabric.name() + " has no clients whose requests could be measured",
          "leave it out");
    }
    return options;
  }
}
