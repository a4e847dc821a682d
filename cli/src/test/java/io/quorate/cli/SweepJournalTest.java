package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.cli.sweep.Csv;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.Fit;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.Journal;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.Results;
import io.quorate.cli.sweep.Sample;
import io.quorate.cli.sweep.SweepFiles;
import io.quorate.cli.sweep.SweepSummary;
import io.quorate.cli.sweep.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a line of {@code runs.jsonl} holds, its run either counts as missing or is shown. */
@Tag("slow")
final class SweepJournalTest {

  private static final List<Object> OTHER_VALUES =
      List.of(
          0,
          -1,
          0.5,
          "text",
          true,
          List.of(),
          List.of(-1),
          List.of("text"),
          Map.of(),
          Map.of("a", 1));

  private final Grid grid =
      Grid.of(Stream.of("baseline=switches", "clients=1").map(Variable::parse).toList(), 1);
  private final PlannedRun run =
      new PlannedRun(grid.points().getFirst(), Driver.SIMULATOR, 1, List.of());

  @Test
  void everyLineThatIsTakenCanBeShown(@TempDir Path temp) throws IOException {
    String line = lineOfARun(temp);
    List<Object> lines = variants(JsonText.parse(line)).toList();

    List<Sample> taken =
        lines.stream().flatMap(each -> find(JsonText.write(each)).stream()).toList();

    assertThat(find(line)).isPresent();
    assertThat(taken).hasSizeBetween(1, lines.size() - 1);
    for (Sample each : taken) {
      SweepSummary summary = new SweepSummary(results(List.of(each)), temp, true, "");
      assertThat(summary.table()).hasSize(2);
      assertThat(List.of(summary.text(), summary.json(), new Csv(grid).row(each)))
          .noneMatch(String::isBlank);
    }
    assertThat(SweepFiles.of(results(taken), new SweepFiles.Heading("", "", "")))
        .containsKeys("over-time.svg", "distribution.svg", "client-hosts.svg");
  }

  private static String lineOfARun(Path temp) throws IOException {
    Path faults =
        Files.writeString(
            temp.resolve("f.yaml"),
            "faults: [{at: 10ms, delay: {link: S1-S2, extra: 1ms}, for: 10ms}]");
    String options =
        "--baseline switches --vary clients=1 --seeds 1 --duration 60ms --interval 20ms --set cost.member=1us";
    String words = "sweep wan-three %s --faults %s --out %s/sweep".formatted(options, faults, temp);
    Invocation call = Invocation.of((Object[]) words.split(" "));
    assertThat(call.exitCode()).as(call.err()).isZero();
    return Files.readString(temp.resolve("sweep").resolve(Journal.FILE));
  }

  private Optional<Sample> find(String line) {
    return new Journal(line).find(run, "command");
  }

  private Results results(List<Sample> samples) {
    return new Results(grid, Driver.SIMULATOR, samples, null, 0, Fit.NONE);
  }

  /** The JSON values that differ from this one in one place. */
  private static Stream<Object> variants(@Nullable Object json) {
    List<Object> all = new ArrayList<>(OTHER_VALUES);
    if (json instanceof Map<?, ?> map) {
      map.forEach((name, value) -> {
        all.add(with(map, name, null));
        variants(value).forEach(each -> all.add(with(map, name, each)));
      });
    } else if (json instanceof List<?> list && !list.isEmpty()) {
      variants(list.getFirst()).forEach(each -> all.add(List.of(each)));
    }
    return all.stream();
  }

  private static Object with(Map<?, ?> map, Object name, @Nullable Object value) {
    Map<Object, @Nullable Object> changed = new LinkedHashMap<>(map);
    changed.put(name, value);
    return changed;
  }
}
