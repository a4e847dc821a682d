package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.wire.ConfigurationBytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The instances of a live switch in service order, with their clocks. For its thread only. */
final class LiveInstances {

  private final Fabric fabric;
  private final List<LiveInstance> instances = new ArrayList<>();
  private final List<LiveInstance> seen = Collections.unmodifiableList(instances);
  private final List<TickClock> clocks = new ArrayList<>();
  private boolean haveLeases;

  LiveInstances(Fabric fabric) {
    this.fabric = fabric;
  }

  void add(LiveInstance instance) {
    clocks.add(new TickClock(fabric.perService().get(instances.size()).group()));
    haveLeases |= clocks.getLast().hasLeases();
    instances.add(instance);
  }

  boolean haveLeases() {
    return haveLeases;
  }

  /** Swaps in a new incarnation; the clock keeps running. */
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
    return clocks.get(serviceIndex);
  }

  /** Boots the members. Their clocks start after the warm-up, unless leases depend on them. */
  void boot(long nowNs, long warmUpNs) {
    for (int serviceIndex = 0; serviceIndex < instances.size(); serviceIndex++) {
      TickClock clock = clocks.get(serviceIndex);
      clock.start(clock.hasLeases() ? nowNs : nowNs + warmUpNs);
      instances.get(serviceIndex).step(new Event.Booted());
    }
  }

  /** Nanoseconds until the next tick that may have an effect, capped at {@code mostNs}. */
  long dueInNs(long nowNs, long mostNs) {
    long wait = mostNs;
    for (int serviceIndex = 0; serviceIndex < instances.size(); serviceIndex++) {
      Replica replica = instances.get(serviceIndex).machine().replica();
      if (replica != null) {
        clocks.get(serviceIndex).expectQuiet(replica.quietTicks());
        wait = Math.min(wait, clocks.get(serviceIndex).dueInNs(nowNs));
      }
    }
    return wait;
  }

  /** Delivers the ticks that passed during a sleep; call it before any other event. */
  void wake(long nowNs) {
    for (int serviceIndex = 0; serviceIndex < instances.size(); serviceIndex++) {
      give(serviceIndex, isMember(serviceIndex) ? clocks.get(serviceIndex).slept(nowNs) : 0);
    }
  }

  private void give(int serviceIndex, int ticks) {
    for (int left = ticks; left > 0; left--) {
      instances.get(serviceIndex).step(new Event.Ticked());
    }
  }

  /** An instance without a replica needs no ticks. */
  private boolean isMember(int serviceIndex) {
    return instances.get(serviceIndex).machine().node() > 0;
  }

  void tick(long nowNs) {
    for (int serviceIndex = 0; serviceIndex < instances.size(); serviceIndex++) {
      give(serviceIndex, isMember(serviceIndex) ? clocks.get(serviceIndex).due(nowNs) : 0);
    }
  }

  /** Delivers this many ticks at once or, if negative, skips them. */
  void jump(int ticks) {
    for (int serviceIndex = 0; serviceIndex < instances.size(); serviceIndex++) {
      if (ticks < 0) {
        clocks.get(serviceIndex).fallBehind(-ticks);
      } else {
        give(serviceIndex, ticks);
      }
    }
  }

  void faults(ProcessFaults faults) {
    instances.forEach(instance -> faults.on(instance.log()));
    clocks.forEach(clock -> clock.run(faults.clockRate()));
  }

  boolean isBacklog() {
    return instances.stream().anyMatch(each -> each.machine().programs().isWaiting());
  }

  /** Reports the state of the link to a neighbour. */
  void hint(String peer, boolean up) {
    for (LiveInstance instance : instances) {
      int node =
          new InstanceMachine.Position(fabric, instance.position().serviceIndex(), peer).node();
      if (node > 0) {
        instance.step(new Event.Link(node, up));
      }
    }
  }

  /** Transfers leadership to the member on the given switch. */
  void handOver(String to) {
    for (LiveInstance instance : instances) {
      int successor =
          new InstanceMachine.Position(fabric, instance.position().serviceIndex(), to).node();
      if (successor > 0) {
        instance.step(new Event.HandOver(successor));
      }
    }
  }

  /** Transfers leadership to the next acceptor. */
  void handOver() {
    for (LiveInstance instance : instances) {
      Replica leader = leader(instance);
      if (leader != null) {
        List<Integer> voters = leader.configuration().acceptors();
        int next = voters.indexOf(instance.machine().node()) + 1;
        instance.step(new Event.HandOver(voters.get(next % voters.size())));
      }
    }
  }

  void reconfigure(int serviceIndex, long sequence, Configuration next) {
    byte[] change = ConfigurationBytes.of(next);
    instance(serviceIndex)
        .step(new Event.Proposed(Value.change(SessionId.OPERATOR, sequence, change)));
  }

  /** Why a configuration could not follow now, as far as the member knows; null if it could. */
  @Nullable String objection(int serviceIndex, Configuration next) {
    Replica replica = instance(serviceIndex).machine().replica();
    return replica == null ? "no member" : replica.objection(next);
  }

  private LiveInstance instance(int serviceIndex) {
    if (serviceIndex < 0 || serviceIndex >= instances.size()) {
      throw new IllegalArgumentException("there is no service " + serviceIndex);
    }
    return instances.get(serviceIndex);
  }

  boolean anyLeads() {
    return instances.stream().anyMatch(each -> leader(each) != null);
  }

  private static @Nullable Replica leader(LiveInstance instance) {
    Replica replica = instance.machine().replica();
    return replica != null && replica.isLeader() ? replica : null;
  }
}
