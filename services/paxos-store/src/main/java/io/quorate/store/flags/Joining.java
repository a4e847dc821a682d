package io.quorate.store.flags;

import io.quorate.node.GroupReport;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.node.RunningGroup;
import io.quorate.store.service.Backend;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Asks the members of a store which id {@code member add} has given to an address. Blocks.
 *
 * @param node has the TLS files
 * @param own where the others reach the new member
 * @param members their addresses, and its own
 */
record Joining(NodeConfig node, Address own, List<Address> members) {

  /** The new member's id, and the addresses of all by theirs. */
  record Found(int id, Map<Integer, Address> peers) {}

  private record Answer(long appliedSlot, Map<Integer, Address> members) {}

  private static final Duration PAUSE = Duration.ofMillis(500);

  Found find(Duration patience) {
    if (members.size() == 1) {
      throw new IllegalArgumentException(
          "to join an existing store, --initial-cluster must name its members");
    }
    long startNs = System.nanoTime();
    while (true) {
      List<String> failures = new ArrayList<>();
      // A member that lags may still have an earlier member at this address.
      Optional<Answer> newest =
          askAll(failures).stream().max(Comparator.comparingLong(Answer::appliedSlot));
      Optional<Found> found = newest.flatMap(this::findOwn);
      if (found.isPresent()) {
        return found.get();
      }
      if (failures.isEmpty() || System.nanoTime() - startNs >= patience.toNanos()) {
        throw new IllegalStateException(
            newest.isPresent()
                ? "the store has no member at " + own + "; run `etcdctl member add` first"
                : "cannot join, since no member answers: " + String.join("; ", failures));
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private List<Answer> askAll(List<String> failures) {
    List<Answer> answers = new ArrayList<>();
    for (Address member : members) {
      try {
        if (!member.equals(own)) {
          answers.add(ask(member));
        }
      } catch (IOException e) {
        failures.add(member + ": " + e.getMessage());
      }
    }
    return answers;
  }

  private Answer ask(Address address) throws IOException {
    RunningGroup group = Node.ask(node, address, Backend.GROUP);
    GroupReport report = group.report().orElseThrow(() -> new IOException("it has no store yet"));
    Map<Integer, Address> byId = new TreeMap<>();
    report.members().forEach(each -> each.address().ifPresent(at -> byId.put(each.id(), at)));
    // A founder knows only where it listens, which may be on all interfaces.
    byId.replace(group.status().self(), address);
    return new Answer(report.appliedSlot(), byId);
  }

  /** Ids only grow, so of a member that is leaving and its successor, the latter is the higher. */
  private Optional<Found> findOwn(Answer answer) {
    return answer.members().entrySet().stream()
        .filter(member -> isSame(member.getValue(), own))
        .map(Map.Entry::getKey)
        .max(Comparator.naturalOrder())
        .map(id -> new Found(id, answer.members()));
  }

  /** As etcd, this takes a host's name and its IP address for the same. */
  static boolean isSame(Address one, Address other) {
    try {
      return one.equals(other)
          || (one.port() == other.port() && one.resolve().equals(other.resolve()));
    } catch (IllegalArgumentException _) {
      return false; // An unknown host is equal only to its own name.
    }
  }
}
