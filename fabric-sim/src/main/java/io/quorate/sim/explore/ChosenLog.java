package io.quorate.sim.explore;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Value;
import io.quorate.sim.explore.PaxosPast.Cast;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The log that a set of votes has chosen, derived without the replica's code. A value is chosen
 * when most acceptors of its slot have voted for it in one ballot. A change that is chosen in a
 * slot names the acceptors of the slots that are more than a window above it.
 */
final class ChosenLog {
  private final int window;

  /** By the first slot that each governs. */
  private final NavigableMap<Long, Configuration> configurations = new TreeMap<>();

  /** By slot, a vote of the lowest ballot that has chosen. */
  private final NavigableMap<Long, Cast> chosen = new TreeMap<>();

  ChosenLog(Configuration first, int window, Collection<Cast> votes) {
    this.window = window;
    configurations.put(0L, first);
    grouped(votes.stream(), Cast::slot).forEach(this::count);
  }

  private static <K extends Comparable<K>> Map<K, List<Cast>> grouped(
      Stream<Cast> votes, Function<Cast, K> key) {
    Map<K, List<Cast>> groups = new TreeMap<>();
    votes.forEach(
        vote -> groups.computeIfAbsent(key.apply(vote), _ -> new ArrayList<>()).add(vote));
    return groups;
  }

  private void count(long slot, List<Cast> votes) {
    List<Integer> acceptors = configurations.floorEntry(slot).getValue().acceptors();
    Map<Ballot, List<Cast>> byBallot =
        grouped(votes.stream().filter(vote -> acceptors.contains(vote.node())), Cast::ballot);
    byBallot.values().stream()
        .filter(ofBallot -> countTogether(ofBallot, acceptors.size() / 2 + 1))
        .findFirst()
        .ifPresent(quorum -> choose(quorum.getFirst()));
  }

  /** True if so many of the votes all count together. */
  private static boolean countTogether(List<Cast> votes, int needed) {
    for (int i = 0; i < votes.size(); i++) {
      List<Cast> others = votes.stream().skip(i + 1).filter(votes.get(i)::countsWith).toList();
      if (needed == 1 || countTogether(others, needed - 1)) {
        return true;
      }
    }
    return false;
  }

  private void choose(Cast vote) {
    chosen.put(vote.slot(), vote);
    if (vote.value().isChange() && configurations.lastKey() <= vote.slot()) {
      Configuration next = Objects.requireNonNull(ConfigurationFormat.read(vote.value().bytes()));
      if (next.version() == configurations.size()) {
        configurations.put(vote.slot() + window + 1, next);
      }
    }
  }

  /** A vote for the chosen range that begins before this slot and fills it; null if none does. */
  @Nullable Cast rangeAround(long slot) {
    return chosen.values().stream()
        .filter(vote -> vote.slot() < slot && slot < vote.slot() + vote.value().slots())
        .findFirst()
        .orElse(null);
  }

  /** True if the slots of the vote belong to more than one configuration. */
  boolean crossesConfigurations(Cast vote) {
    return configurations.floorKey(vote.slot() + vote.value().slots() - 1) > vote.slot();
  }

  /** A vote for the slot's chosen value; null if none is chosen. */
  @Nullable Cast at(long slot) {
    return chosen.get(slot);
  }

  boolean isOfFirstConfiguration(long slot) {
    return configurations.floorKey(slot) == 0;
  }

  /** The first slot in which nothing is chosen. */
  long end() {
    long slot = 0;
    for (Cast vote = chosen.get(slot); vote != null; vote = chosen.get(slot)) {
      slot += vote.value().slots();
    }
    return slot;
  }

  /** A vote for the last value before {@link #end}, which must not be 0. */
  Cast last() {
    return Objects.requireNonNull(chosen.lowerEntry(end())).getValue();
  }

  /** The numbers of the writes that precede a place in a slot, each where it comes first. */
  List<Integer> writesBefore(long slot, int index) {
    List<Value> values = new ArrayList<>();
    chosen.forEach((each, vote) -> {
      if (each <= slot) {
        List<Value> parts = vote.value().parts();
        values.addAll(each < slot ? parts : parts.subList(0, index));
      }
    });
    return values.stream()
        .filter(ClientValues::isWrite)
        .map(write -> (int) write.sequence())
        .distinct()
        .toList();
  }

  /** The numbers of the writes that a member may have executed, in their order. */
  List<Integer> writes() {
    return writesBefore(end(), 0);
  }
}
