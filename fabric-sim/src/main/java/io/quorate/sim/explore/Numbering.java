package io.quorate.sim.explore;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Numbers immutable values from 0, in the order in which they are first seen. */
final class Numbering<T> {
  private final Map<T, Integer> numbers = new LinkedHashMap<>();
  private final List<T> values = new ArrayList<>();

  int number(T value) {
    int number = numbers.computeIfAbsent(value, _ -> values.size());
    if (number == values.size()) {
      values.add(value);
    }
    return number;
  }

  T get(int number) {
    return values.get(number);
  }

  int size() {
    return values.size();
  }
}
