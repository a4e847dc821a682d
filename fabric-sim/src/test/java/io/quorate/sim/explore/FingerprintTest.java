package io.quorate.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@SuppressWarnings("UnusedVariable") // Reflection reads the fields.
final class FingerprintTest {

  private static class Parent {
    double inherited;
  }

  private static final class Cell extends Parent {
    @Nullable Object left;
    @Nullable Object right;
    transient int steps;
  }

  private static final class Log extends ArrayList<Integer> {
    final int committed;

    Log(int committed) {
      this.committed = committed;
    }
  }

  private static Cell cell(@Nullable Object left, @Nullable Object right) {
    Cell cell = new Cell();
    cell.left = left;
    cell.right = right;
    return cell;
  }

  private static String of(Object object) {
    Fingerprint fingerprint = new Fingerprint();
    fingerprint.add(object);
    return Arrays.toString(fingerprint.parts());
  }

  private static IntSupplier capturing(int number) {
    return () -> number;
  }

  private static List<String> ofDifferentStates() {
    Cell shared = cell(null, null);
    Cell cycle = cell(null, null);
    cycle.left = cycle;
    Cell heir = cell(null, null);
    heir.inherited = 0.5;
    Cell other = cell(null, null);
    return Stream.of(
            shared,
            cycle,
            heir,
            cell(shared, shared),
            cell(shared, cell(null, null)),
            cell(cell(List.of(shared), other), shared),
            cell(cell(List.of(shared), other), other),
            new Log(1),
            new Log(2),
            cell(1, null),
            cell(null, 1),
            cell(1L, null),
            cell("a", "bc"),
            cell("ab", "c"),
            List.of(List.of(1), List.of(2)),
            List.of(List.of(1, 2), List.of()),
            new ArrayDeque<>(List.of(1, 2)),
            new ArrayDeque<>(List.of(2, 1)),
            Map.of(1, 2),
            Map.of(2, 1),
            Optional.empty(),
            Optional.of(0),
            TimeUnit.DAYS,
            TimeUnit.HOURS,
            new byte[0],
            new byte[1],
            new char[] {'a'},
            new char[] {'b'},
            new boolean[] {true},
            new boolean[1],
            BitSet.valueOf(new long[] {1}),
            new BitSet(),
            ByteBuffer.allocate(1),
            ByteBuffer.allocate(1).position(1),
            capturing(1),
            capturing(2))
        .map(FingerprintTest::of)
        .toList();
  }

  @Test
  void differentStatesDifferAndCopiesDoNot() {
    assertThat(ofDifferentStates()).doesNotHaveDuplicates().isEqualTo(ofDifferentStates());
  }

  @Test
  void aFunctionThatHidesItsPartsIsRefused() {
    IntUnaryOperator step = number -> number + 1;

    assertThatThrownBy(() -> of(step.andThen(step))).isInstanceOf(Fingerprint.Opaque.class);
    assertThat(of(Comparator.comparingInt(String::length))).isNotEmpty();
  }

  @Test
  void transientFieldsAndTheSharingOfValuesDoNotCount() {
    Cell counted = cell(null, null);
    counted.steps = 7;
    List<Integer> list = List.of(1);

    assertThat(of(counted)).isEqualTo(of(cell(null, null)));
    assertThat(of(cell(list, list))).isEqualTo(of(cell(list, new ArrayList<>(list))));
  }
}
