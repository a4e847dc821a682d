package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** {@link VirtualClock} and {@link Serialized}. */
class AdapterPartsTest {
  private final VirtualClock clock = new VirtualClock();

  @Test
  void tasksRunWhenTheyAreDueInTheOrderOfTheirTimes() {
    List<String> ran = new ArrayList<>();
    clock.schedule(() -> ran.add("late"), Duration.ofMillis(9));
    clock.schedule(() -> ran.add("second"), Duration.ofMillis(5));
    clock.schedule(() -> ran.add("third"), Duration.ofMillis(5));
    clock.schedule(() -> clock.schedule(() -> ran.add("first"), Duration.ZERO), Duration.ZERO);

    clock.runDueTasks();
    clock.advance(Duration.ofMillis(8));

    assertThat(ran).containsExactly("first", "second", "third");
  }

  @Test
  void theClockOfAnotherZoneAdvancesToo() {
    var elsewhere = clock.withZone(ZoneId.of("+02:00"));
    Instant before = elsewhere.instant();

    clock.advance(Duration.ofSeconds(3));

    assertThat(elsewhere.instant()).isEqualTo(before.plusSeconds(3));
  }

  private void spin() {
    clock.schedule(this::spin, Duration.ZERO);
  }

  @Test
  void tasksThatNeverEndAreReported() {
    spin();

    assertThatThrownBy(clock::runDueTasks).hasMessageContaining("while no time passed");
  }

  private record Append(long term, List<String> entries, Collection<Integer> voters)
      implements Serializable {}

  @Test
  void viewsOfCollectionsAreCopied() {
    List<String> log = new ArrayList<>(List.of("a", "b", "c"));
    Append sent = new Append(3, log.subList(1, 3), new TreeMap<>(Map.of(1, "", 2, "")).keySet());

    assertThat(Serialized.read(Serialized.bytes(sent), Append.class)).isEqualTo(sent);
  }

  @Test
  void whatCannotBeSerializedOrReadIsNamed() {
    assertThatThrownBy(() -> Serialized.bytes(clock)).hasMessageContaining("VirtualClock");
    assertThatThrownBy(() -> Serialized.read(Serialized.bytes("text"), Append.class))
        .hasMessageContaining("are not a serialized");
  }
}
