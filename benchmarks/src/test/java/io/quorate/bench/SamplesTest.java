package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SamplesTest {

  @Test
  void aFigureWithoutDataSaysSo() {
    Samples samples = new Samples();
    samples.add("ours", 2, Double.NaN);
    Samples.Series ours = samples.series("ours", 0);

    assertThat(ours.text(1)).isEqualTo("2.0 (2.0 – 2.0)");
    assertThat(List.of(samples.series("ours", 1), ours.over(samples.series("absent", 0))))
        .extracting(each -> each.text(2))
        .containsOnly("no data");
  }

  @Test
  void aRatioWhoseRangeContainsOneIsATie() {
    Samples.Series ours = new Samples.Series(List.of(4.0, 6.0, 9.0));

    assertThat(ours.ratioTo(new Samples.Series(List.of(2.0, 4.0, 10.0))))
        .isEqualTo("1.50 (0.90 – 2.00), a tie");
    assertThat(ours.ratioTo(new Samples.Series(List.of(2.0, 4.0, 8.0))))
        .isEqualTo("1.50 (1.13 – 2.00)");
  }
}
