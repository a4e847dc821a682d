package io.quorate.ovs.switchprocess;

import io.quorate.fabric.switchcontrol.TickClock;
import io.quorate.fabric.switchprogram.HostSide;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a live switch, in service order. For its thread only. What every turn of the
 * event loop calls uses plain loops, since a commit takes a dozen turns.
 */
final class LiveInstances {

  private final List<LiveInstance> instances = new ArrayList<>();
  private final List<LiveInstance> seen = Collections.unmodifiableList(instances);

  void add(LiveInstance instance) {
    instances.add(instance);
  }

  /** Swaps in a new incarnation. */
  void replace(int serviceIndex, LiveInstance next) {
    instances.set(serviceIndex, next);
  }

  List<LiveInstance> all() {
    return seen;
  }

  LiveInstance at(int serviceIndex) {
    return instances.get(serviceIndex);
  }

  TickClock clock(int serviceIndex) {
    return at(serviceIndex).logic().clock();
  }

  /** Boots a member. Its clock starts after the warm-up, unless leases depend on it. */
  void boot(int serviceIndex, long nowNs, long warmUpNs) {
    TickClock clock = clock(serviceIndex);
    clock.start(clock.hasLeases() ? nowNs : nowNs + warmUpNs);
    at(serviceIndex).logic().boot();
  }

  void advanceTo(long nowNs) {
    for (LiveInstance instance : instances) {
      instance.machine().advanceTo(nowNs);
    }
  }

  void recordReplies() {
    for (LiveInstance instance : instances) {
      instance.recordReplies();
    }
  }

  /** Writes the notes that are due, limits the logs, and logs new trouble. */
  void keepNotes(long nowNs) {
    for (LiveInstance instance : instances) {
      instance.keepNotes(nowNs);
      instance.limitLog();
      instance.logTrouble();
    }
  }

  void jump(int ticks) {
    instances.forEach(instance -> instance.logic().jump(ticks));
  }

  void faults(ProcessFaults faults) {
    for (LiveInstance instance : instances) {
      faults.on(instance.log());
      instance.logic().clock().setRate(faults.clockRate());
    }
  }

  void linkChanged(String peer, boolean up) {
    instances.forEach(instance -> instance.logic().linkChanged(peer, up));
  }

  /** Transfers leadership to the member on the given switch. */
  void handOver(String to) {
    instances.forEach(instance -> instance.logic().handOver(to));
  }

  /** Transfers leadership to the next acceptor. */
  void handOver() {
    for (LiveInstance instance : instances) {
      Replica leader = leader(instance);
      if (leader != null) {
        List<Integer> voters = leader.configuration().acceptors();
        int next = voters.indexOf(instance.machine().node()) + 1;
        instance.logic().step(new Event.HandOver(voters.get(next % voters.size())));
      }
    }
  }

  void reconfigure(int serviceIndex, long sequence, Configuration next) {
    byte[] change = ConfigurationFormat.of(next);
    instance(serviceIndex)
        .logic()
        .step(new Event.Proposed(Value.change(SessionId.OPERATOR, sequence, change)));
  }

  /** Why the member would refuse this configuration; null if it would not. */
  @Nullable String objection(int serviceIndex, Configuration next) {
    Replica replica = instance(serviceIndex).machine().replica();
    return replica == null ? "the switch is not a member" : replica.objection(next);
  }

  long highestSequence(int serviceIndex) {
    Replica replica = instance(serviceIndex).machine().replica();
    if (replica == null) {
      throw new IllegalArgumentException("the switch is not a member");
    }
    return replica.highestSequence();
  }

  void restartServers(RestartOrder order) {
    instances.forEach(each -> each.logic().hostSide().restartServers(order));
  }

  boolean skip() {
    boolean isKnown = false;
    for (LiveInstance instance : instances) {
      isKnown |= instance.logic().hostSide().skip();
    }
    return isKnown;
  }

  HostNotes notes(int serviceIndex) {
    return instance(serviceIndex).notes();
  }

  /** {@code command} returns false for an instance that lacks the host. */
  void command(String host, BiPredicate<HostSide, String> command) {
    for (LiveInstance instance : instances) {
      if (command.test(instance.logic().hostSide(), host)) {
        return;
      }
    }
    throw new IllegalArgumentException(host + " is not served by this switch");
  }

  private LiveInstance instance(int serviceIndex) {
    if (serviceIndex < 0 || serviceIndex >= instances.size()) {
      throw new IllegalArgumentException("there is no service " + serviceIndex);
    }
    return instances.get(serviceIndex);
  }

  boolean anyLeads() {
    for (LiveInstance instance : instances) {
      if (leader(instance) != null) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Replica leader(LiveInstance instance) {
    Replica replica = instance.machine().replica();
    return replica != null && replica.isLeader() ? replica : null;
  }
}
