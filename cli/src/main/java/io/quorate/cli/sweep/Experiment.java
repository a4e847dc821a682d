package io.quorate.cli.sweep;

import io.quorate.base.file.Units;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Everything that decides the runs of a sweep.
 *
 * @param fabric the file; null in Mininet
 * @param driverOptions go to each measuring run
 * @param changes {@code KEY=VALUE} for the fabric file of all points
 * @param faults the fault file of all points, if there is one
 */
public record Experiment(
    Driver driver,
    @Nullable String fabric,
    List<String> driverOptions,
    Grid grid,
    List<Long> seeds,
    Workloads workloads,
    List<String> changes,
    @Nullable String faults,
    Times times) {

  /**
   * What a sweep must know about workloads.
   *
   * @param settings the names of all settings
   * @param text of a point's workload
   */
  public record Workloads(List<String> settings, Function<Grid.Point, String> text) {}

  /** The times of each run. Null stands for the run's own default. */
  public record Times(long durationNs, @Nullable Long warmUpNs, @Nullable Long intervalNs) {}

  /**
   * The heading of the sweep's page.
   *
   * @param load a sentence about the load of the first point; it is used unless the load varies
   */
  public SweepFiles.Heading heading(String fabricName, String load, String command) {
    String title =
        (driver == Driver.MININET ? "A sweep" : "A sweep of " + fabricName) + " " + driver.place();
    boolean isVaried =
        grid.variables().stream().anyMatch(each -> each.name().matches("clients|rate"));
    return new SweepFiles.Heading(
        title, title + ". " + method() + (isVaried ? "" : " " + load), command);
  }

  private String method() {
    String runs = seeds.size() == 1 ? "One run" : "Medians of " + seeds.size() + " runs";
    return "%s of %s.".formatted(runs, Units.time(times.durationNs()));
  }
}
