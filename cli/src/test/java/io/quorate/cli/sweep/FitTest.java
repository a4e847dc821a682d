package io.quorate.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.Costs;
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
    "9100, 17900, 100, 300",
    "9000, 16500, 0, 750",
    "8400, 18000, 100, 0",
    "7000, 15000, 0, 0"
  })
  void itFindsBothDelaysAndNoNegativeOne(long nearUs, long farUs, long linkUs, long clientUs) {
    assertThat(fit(run(nearUs), run(farUs)).delays())
        .isEqualTo(new Fit.Delays(linkUs * 1_000, clientUs * 1_000));
  }

  @Test
  void itsLineKeepsTheCostsOfTheFile() {
    assertThat(fit(run(9_100), run(17_900)).line(new Costs(1_000, 2_000)))
        .isEqualTo("cost: {member: 1us, host: 2us, link: 100us, client: 300us}");
  }

  @Test
  void aFailedRunGivesNoCosts() {
    Fit fit = fit(run(9_000), run(17_000, Sample.Verdict.VIOLATION));

    assertThat(fit.delays()).isNull();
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
