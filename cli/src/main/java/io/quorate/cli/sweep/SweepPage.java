package io.quorate.cli.sweep;

import io.quorate.base.text.Printable;
import java.util.Collection;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of a sweep: its verdict, notes, plots, table and commands. */
final class SweepPage {

  private static final String STYLE =
      """
      body { font: 16px/1.5 system-ui, sans-serif; color: #222; max-width: 92em; margin: 2em auto; padding: 0 1em }
      h1, p, li, dt, dd { overflow-wrap: anywhere }
      main { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 34em), 1fr)); gap: 1.5em }
      figure { margin: 0 }
      figure > svg { width: 100%; max-width: 46em; height: auto; display: block }
      .wide { overflow-x: auto }
      table { border-collapse: collapse; font-variant-numeric: tabular-nums }
      th, td { padding: .2em .7em; text-align: right; vertical-align: bottom; border-bottom: 1px solid #ddd }
      dd { margin: 0 0 .6em 1.5em }
      code { font-size: .85em }
      code > span { display: inline-block }
      .failed { color: #b00020; font-weight: bold }
      @media (max-width: 60em) { table { font-size: 12px } th, td { padding: .2em .4em } }
      @media (max-width: 45em) { table { font-size: 10px } th, td { padding: .2em } }
      """;

  private SweepPage() {}

  /**
   * @param plots the SVG texts by file name
   * @param tables the names of the CSV files
   */
  static String of(
      Results results,
      SweepFiles.Heading heading,
      SequencedMap<String, String> plots,
      Collection<String> tables) {
    return """
    <!DOCTYPE html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width">
    <link rel="icon" href="data:,">
    <title>%1$s</title>
    <style>
    %2$s</style>
    <h1>%1$s</h1>
    <p>%3$s</p>
    <p%4$s>Verdict: %5$s.</p>
    <ul>%6$s</ul>
    <main>
    %7$s</main>
    <h2>Points</h2>
    <p>The table has medians. The ranges and further figures are in %8$s.</p>
    <div class="wide"><table>
    %9$s</table></div>
    <h2>Commands</h2>
    <p>Each command repeats the first of a point's runs with the worst verdict.</p>
    <dl>
    %10$s</dl>
    </html>
    """
        .formatted(
            Printable.inHtml(heading.title()),
            STYLE,
            code(heading.command()),
            style(results.verdict()),
            Printable.inHtml(results.verdictText()),
            cells("li", Notes.of(results)),
            figures(plots),
            tables.stream().map(SweepPage::link).collect(Collectors.joining(", ")),
            table(results),
            commands(results));
  }

  private static String figures(SequencedMap<String, String> plots) {
    return plots.entrySet().stream()
        .map(each ->
            "<figure>%s<figcaption>%s, %s</figcaption></figure>\n"
                .formatted(
                    each.getValue(), link(each.getKey()), link(SweepFiles.forPrint(each.getKey()))))
        .collect(Collectors.joining());
  }

  private static String table(Results results) {
    List<List<String>> rows = PointsTable.of(results);
    StringBuilder table =
        new StringBuilder("<tr>%s</tr>\n".formatted(cells("th", rows.getFirst())));
    List<PointResult> points = results.measured();
    for (int at = 0; at < points.size(); at++) {
      table.append(
          "<tr%s>%s</tr>\n"
              .formatted(style(points.get(at).worst().verdict()), cells("td", rows.get(at + 1))));
    }
    return table.toString();
  }

  private static String commands(Results results) {
    return results.measured().stream()
        .map(PointResult::worst)
        .map(each ->
            "<dt%s>%s</dt><dd>%s</dd>\n"
                .formatted(
                    style(each.verdict()),
                    Printable.inHtml(each.point().toString()),
                    code(each.command())))
        .collect(Collectors.joining());
  }

  /** A browser would break a line after any hyphen, unless each word is a box. */
  private static String code(String command) {
    return Stream.of(command.split(" ", -1))
        .map(word -> "<span>" + Printable.inHtml(word) + "</span>")
        .collect(Collectors.joining(" ", "<code>", "</code>"));
  }

  private static String style(Sample.Verdict verdict) {
    return verdict == Sample.Verdict.FINE ? "" : " class=\"failed\"";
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
