package io.quorate.cli.sweep;

import io.quorate.base.text.Printable;
import io.quorate.cli.plot.Plot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The files of a finished sweep: its tables, its plots, and one page with all of them. */
public final class SweepFiles {

  public static final String PAGE = "index.html";

  private static final String STYLE =
      """
      body { font: 16px/1.5 system-ui, sans-serif; color: #222; max-width: 92em; margin: 2em auto; padding: 0 1em }
      main { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 34em), 1fr)); gap: 1.5em }
      figure { margin: 0 }
      figure > svg { width: 100%; max-width: 46em; height: auto; display: block }
      table { border-collapse: collapse; font-variant-numeric: tabular-nums }
      th, td { padding: .2em .7em; text-align: right; border-bottom: 1px solid #ddd; white-space: nowrap }
      th:last-child, td:last-child { text-align: left; white-space: normal }
      code { font-size: .85em; overflow-wrap: anywhere }
      .failed { color: #b00020; font-weight: bold }
      """;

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
    String tables =
        files.keySet().stream().map(SweepFiles::link).collect(Collectors.joining(", "))
            + ", "
            + link(Csv.RUNS);
    StringBuilder figures = new StringBuilder();
    SequencedMap<String, Plot> plots =
        Figures.of(results, heading.caption() + Notes.costs(results));
    plots.forEach((name, plot) -> {
      String svg = plot.svg();
      files.put(name, svg);
      figures.append("<figure>%s<figcaption>%s</figcaption></figure>\n".formatted(svg, link(name)));
    });
    files.put(PAGE, page(results, heading, figures.toString(), tables));
    return files;
  }

  private static String page(Results results, Heading heading, String figures, String tables) {
    boolean isFine = results.verdict() == Sample.Verdict.FINE;
    return """
    <!DOCTYPE html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width">
    <title>%1$s</title>
    <style>
    %2$s</style>
    <h1>%1$s</h1>
    <p><code>%3$s</code></p>
    <p%4$s>Verdict: %5$s.</p>
    <ul>%6$s</ul>
    <main>
    %7$s</main>
    <h2>Points</h2>
    <p>The table has medians. The ranges and further figures are in %8$s.</p>
    <table>
    %9$s</table>
    </html>
    """
        .formatted(
            Printable.inHtml(heading.title()),
            STYLE,
            Printable.inHtml(heading.command()),
            isFine ? "" : " class=\"failed\"",
            results.verdictText(),
            cells("li", Notes.of(results)),
            figures,
            tables,
            table(results));
  }

  private static String table(Results results) {
    List<List<String>> rows = PointsTable.of(results);
    StringBuilder table = new StringBuilder();
    table.append("<tr>%s<th>command</th></tr>\n".formatted(cells("th", rows.getFirst())));
    List<PointResult> points = results.measured();
    for (int at = 0; at < points.size(); at++) {
      Sample worst = points.get(at).worst();
      table.append(
          "<tr%s>%s<td><code>%s</code></td></tr>\n"
              .formatted(
                  worst.verdict() == Sample.Verdict.FINE ? "" : " class=\"failed\"",
                  cells("td", rows.get(at + 1)),
                  Printable.inHtml(worst.command())));
    }
    return table.toString();
  }

  private static String cells(String tag, List<String> texts) {
    return texts.stream()
        .map(each -> "<%1$s>%2$s</%1$s>".formatted(tag, Printable.inHtml(each)))
        .collect(Collectors.joining());
  }

  private static String link(String file) {
    return "<a href=\"%1$s\">%1$s</a>".formatted(file);
  }
}
