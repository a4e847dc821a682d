package io.quorate.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two runs pass 8 and 16 links of 1 ms. */
final class FitTest {

  private static Sample run(long p50Us, Sample.Verdict verdict) {
    String json =
        "{\"latency-ns\": {\"p50\": %d}, \"measured\": {\"requests\": 9}}".formatted(p50Us * 1_000);
    Grid.Point point = new Grid.Point(new LinkedHashMap<>());
    return new Sample(point, Driver.LIVE, 1, verdict, JsonText.object(json), "again", List.of());
  }

  private static Sample run(long p50Us) {
    return run(p50Us, Sample.Verdict.FINE);
  }

  private static Fit fit(Sample near, Sample far) {
    return Fit.of(
        List.of(near, far),
        List.of(),
        (at, delays) -> run(8L * (at + 1) * (1_000 + delays.linkNs() / 1_000)));
  }

  @ParameterizedTest
  @CsvSource({
    "9100, 17900, '{link: 100us, client: 300us}'",
    "9000, 16500, '{link: 0s, client: 750us}'",
    "8400, 18000, '{link: 100us, client: 0s}'",
    "7000, 15000, '{link: 0s, client: 0s}'"
  })
  void itFindsBothDelaysAndNoNegativeOne(long nearUs, long farUs, String costs) {
    assertThat(fit(run(nearUs), run(farUs)).line()).isEqualTo("cost: " + costs);
  }

  @Test
  void aFailedRunGivesNoCosts() {
    Fit fit = fit(run(9_000), run(17_000, Sample.Verdict.VIOLATION));

    assertThat(fit.line()).isEmpty();
    assertThat(fit.notes()).singleElement().asString().endsWith("again");
  }

  @Test
  void aMachineIsBusyIfARunDiffersFromItsRepetitionByMoreThanATenth() {
    Sample first = run(10_000);
    Fit fit = fit(first, run(19_000));

    assertThat(fit.checked(first, run(10_900)).notes()).isEmpty();
    assertThat(fit.checked(first, run(11_100)).notes().getFirst()).contains("busy", "11.100 ms");
    assertThat(fit.checked(first, run(8_900)).notes()).hasSize(1);
  }
}
