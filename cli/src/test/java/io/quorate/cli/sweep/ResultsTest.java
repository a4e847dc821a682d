package io.quorate.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.cli.plot.Curve;
import io.quorate.cli.plot.Mark;
import io.quorate.cli.plot.Plot;
import io.quorate.cli.plot.Point;
import io.quorate.cli.plot.Range;
import io.quorate.cli.plot.Stroke;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ResultsTest {

  private static Grid grid(String... variables) {
    return Grid.of(Stream.of(variables).map(Variable::parse).toList(), 1);
  }

  private static Sample run(Grid.Point point, Driver driver, long seed, double p50Ms) {
    String json =
        """
        {"answers-per-second": 100, "latency-ns": {"p50": %d, "p99": 9000000},
         "measured": {"from-ns": 0, "to-ns": 1000000000, "requests": 100, "unanswered": 0}}
        """
            .formatted((long) (p50Ms * 1e6));
    return new Sample(
        point, driver, seed, Sample.Verdict.FINE, JsonText.object(json), "seed " + seed, List.of());
  }

  private static Sample error(Grid.Point point, long seed) {
    return new Sample(
        point,
        Driver.LIVE,
        seed,
        Sample.Verdict.ERROR,
        Sample.NO_SUMMARY,
        "failing",
        List.of("no room"));
  }

  private static Plot plot(Results results, String file) {
    return Objects.requireNonNull(Figures.of(results, "").get(file), file);
  }

  @Test
  void aPointIsTheMedianOfItsRunsWithTheirRange() {
    Grid grid = grid("clients=1");
    Grid.Point only = grid.points().getFirst();
    List<Sample> runs =
        Stream.of(9, 1, 2, 3).map(ms -> run(only, Driver.SIMULATOR, ms, ms)).toList();

    Results results = new Results(grid, Driver.SIMULATOR, runs);

    assertThat(results.points().getFirst().range(Metric.P50)).contains(new Range(2.5, 1, 9));
  }

  @Test
  void aLivePointStandsBesideItsPrediction() {
    Grid grid = grid("baseline=hosts", "clients=1");
    Grid.Point only = grid.points().getFirst();
    Results results =
        new Results(
            grid,
            Driver.LIVE,
            List.of(run(only, Driver.SIMULATOR, 1, 4), run(only, Driver.LIVE, 1, 5)));

    assertThat(PointsTable.of(results).getLast()).containsSequence("4.000", "-20%");
    assertThat(plot(results, "latency.svg").curves())
        .extracting(each -> each.name() + " " + each.stroke())
        .containsExactly("Paxos on hosts " + Stroke.MEASURED, "Paxos on hosts " + Stroke.PREDICTED);
  }

  @Test
  void oneBadRunFailsItsPointAndGivesItsCommand() {
    Grid grid = grid("clients=1,2");
    List<Grid.Point> points = grid.points();
    Results results =
        new Results(
            grid,
            Driver.LIVE,
            List.of(
                run(points.get(0), Driver.LIVE, 1, 5),
                error(points.get(0), 2),
                error(points.get(1), 1)));

    assertThat(new SweepSummary(results, Path.of("out"), true, "").text())
        .contains("run it again   failing", "no room", "2 of 3 runs did not pass");
    assertThat(new Csv(grid).points(results).lines().toList().getLast())
        .startsWith("2,live,1,error,false,,,");
    assertThat(plot(results, "latency.svg").curves().getFirst().points())
        .extracting(Point::mark)
        .containsExactly(Mark.FAILED, Mark.FAILED);
  }

  @Test
  void valuesInSeveralUnitsShareOneAxisInTheirOrder() {
    Grid grid = grid("links.latency=2ms,500us,0.001s");
    List<Sample> runs =
        grid.points().stream().map(each -> run(each, Driver.SIMULATOR, 1, 1)).toList();

    Plot plot = plot(new Results(grid, Driver.SIMULATOR, runs), "latency.svg");

    assertThat(plot.x().title()).isEqualTo("latency of each link (ms)");
    assertThat(plot.curves().getFirst().points())
        .extracting(each -> each.x().value())
        .containsExactly(0.5, 1.0, 2.0);
  }

  @Test
  void curvesThatDoNotFitGetAFurtherPlot() {
    Grid grid = grid("clients=1", "keys=1,2,3", "baseline=switches,hosts,unreplicated");
    List<Sample> runs =
        grid.points().stream().map(each -> run(each, Driver.SIMULATOR, 1, 1)).toList();

    Results results = new Results(grid, Driver.SIMULATOR, runs);

    assertThat(plot(results, "latency.svg").curves()).hasSize(8);
    assertThat(plot(results, "latency-2.svg").curves())
        .extracting(Curve::name)
        .containsExactly("unreplicated, keys 3");
  }

  @Test
  void aCellThatLooksLikeAFormulaStaysText() {
    Grid grid = grid("faults==1+1");

    assertThat(new Csv(grid).row(error(grid.points().getFirst(), 1))).startsWith("'=1+1,");
  }
}
