package io.quorate.cli.sweep;

import io.quorate.base.file.Units;
import io.quorate.fabric.app.WorkloadText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that decides the runs of a sweep.
 *
 * @param fabric the file; null in Mininet
 * @param driverOptions go to each measuring run
 * @param curves by name; empty unless the sweep has {@code --curve}
 * @param workload that all points share
 * @param changes {@code KEY=VALUE} for the fabric file of all points
 * @param faults the fault file of all points, if there is one
 */
public record Experiment(
    Driver driver,
    @Nullable String fabric,
    List<String> driverOptions,
    Grid grid,
    List<Long> seeds,
    Map<String, CurveOptions> curves,
    WorkloadText workload,
    List<String> changes,
    @Nullable String faults,
    Times times) {

  /** The driver option with which all curves are handled by processes alone. */
  public static final String NO_FAST_PATH = "--no-fast-path";

  /** The times of each run. Null stands for the run's own default. */
  public record Times(long durationNs, @Nullable Long warmUpNs, @Nullable Long intervalNs) {}

  CurveOptions curve(Grid.Point point) {
    return curves.getOrDefault(point.values().getOrDefault(Variable.CURVE, ""), CurveOptions.NONE);
  }

  /** A point's settings take the place of its curve's, and those of the shared ones. */
  public WorkloadText workload(Grid.Point point) {
    String own = curve(point).workload();
    WorkloadText text = own == null ? workload : workload.with(WorkloadText.of(own));
    for (String name : WorkloadText.names()) {
      String value = point.values().get(name);
      text = value == null ? text : text.with(name, value);
    }
    return text.has("think") || text.has("rate") ? text : text.with("think", "0");
  }

  /**
   * The heading of the sweep's page.
   *
   * @param load a sentence about the load of the first point; it is used unless the load varies
   */
  public SweepFiles.Heading heading(String fabricName, String load, String command) {
    String title =
        (driver == Driver.MININET ? "A sweep" : "A sweep of " + fabricName) + " " + driver.place();
    boolean isVaried =
        grid.variables().stream().anyMatch(each -> each.name().matches("clients|rate"))
            || curves.values().stream()
                .anyMatch(each -> String.valueOf(each.workload()).matches(".*(clients|rate)=.*"));
    return new SweepFiles.Heading(
        title, title + ". " + method() + (isVaried ? "" : " " + load), command);
  }

  private String method() {
    String runs = seeds.size() == 1 ? "One run" : "Medians of " + seeds.size() + " runs";
    return "%s of %s.%s"
        .formatted(
            runs,
            Units.time(times.durationNs()),
            driverOptions.contains(NO_FAST_PATH) ? " No curve has the fast path." : "");
  }
}
