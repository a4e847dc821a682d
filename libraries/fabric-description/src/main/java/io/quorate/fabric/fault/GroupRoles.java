package io.quorate.fabric.fault;

import io.quorate.fabric.PaxosGroup;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The leader and the followers of a Paxos group at one instant.
 *
 * @param leader null during an election
 * @param followers the running voters that do not believe themselves to be the leader
 */
public record GroupRoles(@Nullable String leader, List<String> followers) {

  /** The value for a group with no running member: no leader and no followers. */
  public static final GroupRoles NONE = new GroupRoles(null, List.of());

  /**
   * Determines the leader and the followers from the members' own views. A deposed leader that is
   * cut off may still claim to lead. So a leader must be recognized by a phase 2 quorum, or by most
   * of the running voters.
   *
   * @param trusted maps each running voter's node id to the id of the node that it regards as
   *     leader
   * @param phase2 the number of votes that decide a slot
   */
  public static GroupRoles reported(PaxosGroup group, Map<Integer, Integer> trusted, int phase2) {
    int needed = Math.min(phase2, trusted.size() / 2 + 1);
    List<Integer> nodes = trusted.keySet().stream().sorted().toList();
    String leader =
        nodes.stream()
            .filter(node -> node.equals(trusted.get(node)))
            .filter(node -> Collections.frequency(trusted.values(), node) >= needed)
            .max(Comparator.comparingInt(node -> Collections.frequency(trusted.values(), node)))
            .map(node -> group.members().get(node - 1))
            .orElse(null);
    return new GroupRoles(
        leader,
        group.names(nodes.stream().filter(node -> !node.equals(trusted.get(node))).toList()));
  }
}
