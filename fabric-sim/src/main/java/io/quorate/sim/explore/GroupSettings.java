package io.quorate.sim.explore;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Lease;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.ReadRules;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Succession;
import io.quorate.paxos.Timing;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How the explored replicas are configured.
 *
 * @param window the slots that a member holds in memory
 * @param changes the members after each change that the operator may request, in that order
 */
public record GroupSettings(Set<Feature> features, int window, List<List<Integer>> changes) {

  /** What differs from a durable group with lean votes, whose host acts on deliveries itself. */
  public enum Feature {
    VOLATILE("volatile"),
    ALL_VOTES("all votes"),
    /** Three slots may be in flight, and two requests that wait share a slot. */
    BATCHES("batches"),
    STATE_MACHINE("state machine"),
    LEASES("leases");

    private final String words;

    Feature(String words) {
      this.words = words;
    }
  }

  static final GroupSettings USUAL =
      new GroupSettings(EnumSet.noneOf(Feature.class), Limits.DEFAULT.windowSlots(), List.of());

  /** The shortest intervals, and no random one: the search decides whose timer expires. */
  private static final Timing TIMING = new Timing(2, 3, 3, 2);

  /** The shortest that is worth a tick to the leader. */
  private static final Lease LEASE = new Lease(3, 0);

  public GroupSettings {
    SearchScope.require("window", window, 1, Limits.WINDOW_SLOTS_MOST);
    changes = changes.stream().map(ids -> ids.stream().distinct().sorted().toList()).toList();
    changes.stream()
        .flatMap(List::stream)
        .forEach(id -> SearchScope.require("change-to", id, 1, SearchScope.MEMBERS_MAX));
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  GroupSettings with(Feature feature) {
    Set<Feature> more = EnumSet.of(feature);
    more.addAll(features);
    return new GroupSettings(more, window, changes);
  }

  /** The number of nodes: the first members, and those that a change adds. */
  int nodes(int members) {
    return changes.stream().flatMap(List::stream).reduce(members, Math::max);
  }

  /** The configuration of this version; the first has version 0. */
  Configuration configuration(int members, int version) {
    List<Integer> ids = version == 0 ? ids(members) : changes.get(version - 1);
    return new Configuration(version, ids, ids, Quorums.majority(ids.size()));
  }

  ReplicaConfig config(int self, int members) {
    Limits limits = Limits.DEFAULT.withWindowSlots(window);
    return new ReplicaConfig(
        1,
        self,
        ids(nodes(members)),
        1,
        configuration(members, 0),
        TIMING,
        has(Feature.BATCHES) ? limits.withPipeline(3, 2) : limits,
        has(Feature.VOLATILE) ? Durability.VOLATILE : Durability.DURABLE,
        Succession.NONE,
        new ReadRules(ReadRules.DEFAULT.waitingMax(), has(Feature.LEASES) ? LEASE : Lease.NONE),
        !has(Feature.ALL_VOTES));
  }

  private static List<Integer> ids(int count) {
    return IntStream.rangeClosed(1, count).boxed().toList();
  }

  /** What differs from the usual settings. */
  List<String> words() {
    List<String> words = new ArrayList<>();
    features.forEach(feature -> words.add(feature.words));
    if (window != USUAL.window) {
      words.add("window " + window);
    }
    changes.forEach(ids -> words.add("change to " + SearchScope.names(ids)));
    return words;
  }
}
