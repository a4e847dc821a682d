package io.quorate.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.BadFile;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VariableTest {

  @Test
  void aCommaInBracketsBelongsToItsValue() {
    assertThat(Variable.parse("paxos.members = [A, B], [B,A] ,{a: [1,2]}").values())
        .containsExactly("[A, B]", "[B,A]", "{a: [1,2]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          links.loss=0,0.001,5%               | %      | [0.0, 0.1, 5.0]
          reads=20,50%                        | %      | [20.0, 50.0]
          cost.member=0,10us                  | µs     | [0.0, 10.0]
          links.bandwidth=1Gbit/s,100Mbit/s   | Mbit/s | [1000.0, 100.0]
          bytes=100,1KiB                      | bytes  | [100.0, 1024.0]
          paxos.heartbeat=5,10 ticks          | ticks  | [5.0, 10.0]
          """)
  void valuesBecomeNumbersOfOneUnit(String text, String unit, String numbers) {
    Quantities read = Quantities.of(Variable.parse(text)).orElseThrow();

    assertThat(read.unit()).isEqualTo(unit);
    assertThat(read.numbers()).hasToString(numbers);
  }

  @Test
  void namesAndSpansAreNoNumbers() {
    assertThat(Quantities.of(Variable.parse("paxos.leader=S1,S2"))).isEmpty();
    assertThat(Quantities.of(Variable.parse("links.latency=1ms,1ms..2ms"))).isEmpty();
  }

  @Test
  void randomTextsAreReadWholeOrRefused() {
    List<String> names = List.of("a=", "x.loss=", "x.bandwidth=", "bytes=", "reads=", "");
    List<String> pieces =
        List.of(",", "[", "]", "{", "}", "=", "1", "0", ".", "%", "ms", "e9", "-", "é");
    Random random = new Random(1);
    for (int round = 0; round < 5_000; round++) {
      StringBuilder text = new StringBuilder(names.get(random.nextInt(names.size())));
      random.ints(random.nextInt(8), 0, pieces.size()).forEach(at -> text.append(pieces.get(at)));
      try {
        Variable read = Variable.parse(text.toString());
        assertThat(read.name() + "=" + String.join(",", read.values())).isEqualTo(text.toString());
        Quantities.of(read)
            .ifPresent(
                each -> assertThat(each.numbers()).as("%s", text).allMatch(Double::isFinite));
      } catch (BadFile refused) {
        assertThat(refused.getMessage()).startsWith("--vary");
      }
    }
  }
}
