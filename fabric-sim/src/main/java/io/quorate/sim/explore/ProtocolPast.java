package io.quorate.sim.explore;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.switchprogram.GroupInvariant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the members of a user's protocol have decided, and what its invariants last saw of each.
 *
 * @param views by member, a value for each invariant
 */
record ProtocolPast(
    int members,
    List<? extends GroupInvariant<?, ?>> invariants,
    Map<Long, String> decided,
    Map<Integer, List<Object>> views)
    implements Past {

  record Decided(int node, long slot, String value) implements Fact {}

  record Viewed(int node, List<Object> views) implements Fact {}

  ProtocolPast(int members, List<? extends GroupInvariant<?, ?>> invariants) {
    this(members, invariants, Collections.emptyMap(), Collections.emptyMap());
  }

  @Override
  public Past after(Fact fact) {
    return fact instanceof Decided decision ? afterDecision(decision) : afterView((Viewed) fact);
  }

  private Past afterDecision(Decided decision) {
    Map<Long, String> more = new TreeMap<>(decided);
    String before = more.put(decision.slot(), decision.value());
    if (before != null && !before.equals(decision.value())) {
      throw new BrokenRule(
          Invariant.AGREEMENT
              .broken(
                  "slot %s: %s was delivered before, but node %s delivered %s"
                      .formatted(decision.slot(), before, decision.node(), decision.value()))
              .by(decision.node())
              .inSlot(decision.slot())
              .aboutRequest(before)
              .aboutRequest(decision.value()));
    }
    return new ProtocolPast(members, invariants, more, views);
  }

  private Past afterView(Viewed viewed) {
    Map<Integer, List<Object>> latest = new TreeMap<>(views);
    latest.put(viewed.node(), viewed.views());
    if (latest.size() == members) {
      GroupInvariant.check(invariants, latest.values());
    }
    return new ProtocolPast(members, invariants, decided, latest);
  }
}
