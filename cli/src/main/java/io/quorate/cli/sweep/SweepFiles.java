package io.quorate.cli.sweep;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The files of a finished sweep: its tables, its plots, and one page with all of them. */
public final class SweepFiles {

  public static final String PAGE = "index.html";

  /**
   * What the page says of the whole sweep.
   *
   * @param caption how the figures were measured, for each plot
   * @param command repeats the sweep
   */
  public record Heading(String title, String caption, String command) {}

  private SweepFiles() {}

  /** The texts by file name, except {@link Csv#RUNS}, which grows during the sweep. */
  public static SequencedMap<String, String> of(Results results, Heading heading) {
    SequencedMap<String, String> files = new LinkedHashMap<>();
    Csv csv = new Csv(results.grid);
    files.put(Csv.POINTS, csv.points(results));
    if (results.points().stream().anyMatch(each -> each.intervalNs() > 0)) {
      files.put(Csv.OVER_TIME, csv.overTime(results));
    }
    files.put(Csv.DISTRIBUTION, csv.distribution(results));
    files.put(Csv.CLIENT_HOSTS, csv.clientHosts(results));
    List<String> tables = Stream.concat(files.keySet().stream(), Stream.of(Csv.RUNS)).toList();
    SequencedMap<String, String> plots = new LinkedHashMap<>();
    Figures.of(results, heading.caption())
        .forEach((name, plot) -> {
          plots.put(name, plot.svg());
          files.put(forPrint(name), plot.bare().svg());
        });
    files.putAll(plots);
    files.put(PAGE, SweepPage.of(results, heading, plots, tables));
    return files;
  }

  /** The file of a plot without its title and caption. */
  static String forPrint(String plot) {
    return plot.replace(".svg", "-print.svg");
  }
}
