package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Moves a cluster to new addresses, and lets a node of another cluster dial its members. */
final class AddressFaults {

  /** Each move takes new hosts. */
  private static final int MOVES_MAX = 2;

  private static final String STRANGER = "stranger.example:7400";

  private final VirtualCluster cluster;
  private final VirtualCluster other;
  private int moves;
  private int strangerId;
  private String strangerState = "";

  AddressFaults(VirtualCluster cluster) {
    this.cluster = cluster;
    this.other = new VirtualCluster(cluster);
  }

  /** Restarts all members with new addresses in their files. */
  void move(List<Integer> members) {
    if (moves < MOVES_MAX) {
      int place = ++moves;
      members.forEach(cluster::crash);
      cluster.addresses = id -> "n" + id + ".place" + place + ".example:7400";
      members.forEach(cluster::start);
    }
  }

  /** Starts a stranger with a member's id, and with an empty disk or a group of its own. */
  void cross(int id, boolean withGroup) {
    if (strangerId != 0) {
      checkStranger();
      other.wipe(strangerId);
    }
    strangerId = id;
    other.addresses = node -> node == id ? STRANGER : cluster.addresses.apply(node);
    other.otherPeers = cluster.founders;
    other.founders = withGroup ? List.of(id) : cluster.founders;
    other.start(id);
    strangerState = withGroup ? "foreign" : "";
    if (withGroup) {
      other.get(other.group(id).create());
      other.propose(id, strangerState);
    }
  }

  /** The stranger has its own group or none. */
  void checkStranger() {
    if (!strangerState.isEmpty()) {
      assertThat(other.read(strangerId)).isEqualTo(strangerState);
    } else if (strangerId != 0) {
      assertThat(other.group(strangerId).status().voters()).isEmpty();
    }
  }
}
