package io.quorate.fabric.run;

import io.quorate.paxos.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state that the first member had at each recent slot. A timeline shows by it where a member's
 * state went wrong, which is often long before an invariant can tell.
 */
final class FirstStates {
  private static final int SLOTS_MAX = 1 << 12;

  private record State(String member, long digest, String sessions, long version) {}

  private final TreeMap<Long, State> byNextSlot = new TreeMap<>();

  /** How the replica differs from the first at its slot: empty if not, null if it is the first. */
  @Nullable String compare(String member, Replica replica) {
    long slot = replica.nextSlot();
    State own =
        new State(
            member,
            replica.stateDigest(),
            replica.describeSessions(),
            replica.newestConfiguration().version());
    State first = slot == 0 ? own : byNextSlot.putIfAbsent(slot, own);
    if (byNextSlot.size() > SLOTS_MAX) {
      byNextSlot.pollFirstEntry();
    }
    if (first == null) {
      return null;
    }
    List<String> parts = new ArrayList<>();
    if (own.digest != first.digest) {
      parts.add("the digest of what it has executed is " + origin(own.digest));
    }
    if (!own.sessions.equals(first.sessions)) {
      parts.add("it has {%s} instead of {%s}".formatted(own.sessions, first.sessions));
    }
    if (own.version != first.version) {
      parts.add(
          "its newest configuration is version %s instead of %s"
              .formatted(own.version, first.version));
    }
    return parts.isEmpty()
        ? ""
        : "%s had before the same slot %s: %s"
            .formatted(first.member, slot, String.join("; ", parts));
  }

  private String origin(long digest) {
    return byNextSlot.entrySet().stream()
        .filter(each -> each.getValue().digest == digest)
        .map(Map.Entry::getKey)
        .map(slot -> "the one from before slot " + slot)
        .findFirst()
        .orElse("another");
  }
}
