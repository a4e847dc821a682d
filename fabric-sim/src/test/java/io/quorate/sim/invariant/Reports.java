package io.quorate.sim.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.breach.Breach;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What an observer has reported. */
final class Reports {

  private final List<String> violations = new ArrayList<>();

  void report(Breach breach) {
    assertThat(breach.what()).doesNotContain("\n");
    assertThat(breach.members().stream().map(Long::valueOf))
        .as(breach.what())
        .containsAll(numbersAfter("node", breach));
    assertThat(breach.slots()).as(breach.what()).containsAll(numbersAfter("slot", breach));
    violations.add(breach.invariant().name());
  }

  /** A violation must carry what its sentence names, apart from the contents of a message. */
  private static List<Long> numbersAfter(String word, Breach breach) {
    return Pattern.compile("\\b" + word + " (\\d+)")
        .matcher(breach.what().replaceAll("\\[.*?]", ""))
        .results()
        .map(found -> Long.valueOf(found.group(1)))
        .toList();
  }

  void assertSilent() {
    assertThat(violations).isEmpty();
  }

  void assertReported(String... invariants) {
    assertThat(violations).containsExactly(invariants);
  }
}
