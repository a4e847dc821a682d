package com.example.raft;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The members whose majority decides.
 *
 * @param bits one for each id
 */
record Voters(int bits) {
  static Voters of(Set<Integer> ids) {
    return new Voters(ids.stream().mapToInt(id -> 1 << id).sum());
  }

  boolean has(int id) {
    return (bits >> id & 1) == 1;
  }

  IntStream ids() {
    return IntStream.range(0, Integer.SIZE).filter(this::has);
  }

  Set<Integer> toSet() {
    return ids().boxed().collect(Collectors.toSet());
  }

  /** The highest number that a majority has reached, given each member's by its id. */
  int reachedByAMajority(int[] numbers) {
    int[] sorted = ids().map(id -> numbers[id]).sorted().toArray();
    return sorted[(sorted.length - 1) / 2];
  }

  /**
   * Adds one member that is wanted, or else removes one that is not. Any majority of the result
   * meets any majority of these (section 4.1 of Ongaro's thesis).
   */
  Voters stepTowards(Voters wanted) {
    int missing = wanted.bits & ~bits;
    return new Voters(bits ^ Integer.lowestOneBit(missing != 0 ? missing : bits & ~wanted.bits));
  }

  @Override
  public String toString() {
    return "voters " + ids().boxed().toList();
  }
}
