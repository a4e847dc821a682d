package io.quorate.bench;

import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Event;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Timing;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Measures the memory and processor time of many idle durable groups. All three members of each run
 * here, so the totals are divided by three: a process usually holds one member of a group. Like a
 * real host, it sleeps through a group's quiet ticks and delivers them together. There are no
 * sockets, timers or disk, so this is the protocol's part alone; {@code NodeCosts} has a whole
 * node's.
 */
public final class IdleGroups {

  private static final int GROUPS = 10_000;
  private static final int MEMBERS = 3;
  private static final int HEARTBEATS = 30;
  private static final Event TICK = new Event.Ticked();
  private static final Limits LIMITS = Limits.DEFAULT.withPipeline(4, Load.BATCH);

  private record InFlight(int to, Envelope envelope) {}

  private final List<Replica[]> groups = new ArrayList<>();
  private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
  private final Effects effects = Effects.withoutDeliveries();

  private IdleGroups(int count) {
    for (int id = 1; id <= count; id++) {
      Replica[] group = new Replica[MEMBERS];
      for (int node = 1; node <= MEMBERS; node++) {
        ReplicaConfig config =
            ReplicaConfig.durable(node, MEMBERS).withGroup(id).withLimits(LIMITS);
        Recovered store = new Recovered(List.of(Bootstrap.newGroup(config, id)));
        group[node - 1] =
            new Replica(config, 1, new CountingMachine(), new SplittableRandom(node), store);
      }
      stepAll(group, new Event.Booted());
      groups.add(group);
    }
  }

  /** Argument: the number of rounds. */
  public static void main(String[] args) {
    System.out.printf(
        Locale.ROOT,
        "bytes a member: new %,d; after 10,240 commands of 1 session %,d, of 64 sessions %,d%n%n",
        bytesPerMember(1000, 0, 1),
        bytesPerMember(100, 160, 1),
        bytesPerMember(100, 160, 64));
    IdleGroups idle = new IdleGroups(GROUPS);
    idle.heartbeatNs(); // Warm-up.
    Samples samples = new Samples();
    Samples.repeat(
        args.length > 0 ? args[0] : "5",
        () -> {
          double ns = idle.heartbeatNs();
          double percent = 100 * GROUPS * ns / 1e9;
          samples.add("10,000 groups", ns / 1000, percent, 5 * percent, 10 * percent);
        });
    samples.print(
        2, "idle", "us a member and heartbeat", "% of a core, heartbeat 1 s", "200 ms", "100 ms");
  }

  /** The heap that a member holds when its group is idle again after bursts of 64 commands. */
  static long bytesPerMember(int count, int bursts, int sessions) {
    IdleGroups idle = new IdleGroups(count);
    idle.groups.forEach(group -> idle.useAndTrim(group, bursts, sessions));
    long withGroups = usedHeap();
    idle.groups.clear();
    long withoutGroups = usedHeap();
    return (withGroups - withoutGroups) / count / MEMBERS;
  }

  /** The serial collector leaves some dead objects in place, except in every fourth collection. */
  static long usedHeap() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      memory.gc();
      least = Math.min(least, memory.getHeapMemoryUsage().getUsed());
    }
    return least;
  }

  private void useAndTrim(Replica[] group, int bursts, int sessions) {
    int commands = 0;
    for (int burst = 0; burst < bursts; burst++) {
      for (int i = 0; i < Load.OUTSTANDING; i++, commands++) {
        group[0].step(
            new Event.Proposed(Load.value(commands % sessions, commands / sessions)), effects);
      }
      stepAll(group, TICK);
    }
    heartbeat(group);
    heartbeat(group);
    for (Replica member : group) {
      if (member.stateDigest() != commands) {
        throw new IllegalStateException(member.stateDigest() + " of " + commands + " executed");
      }
      member.trim();
    }
  }

  /** Processor time of one member for a heartbeat interval, with its ticks and messages. */
  private double heartbeatNs() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long beganNs = threads.getCurrentThreadCpuTime();
    for (int i = 0; i < HEARTBEATS; i++) {
      groups.forEach(this::heartbeat);
    }
    return (double) (threads.getCurrentThreadCpuTime() - beganNs)
        / HEARTBEATS
        / groups.size()
        / MEMBERS;
  }

  private void heartbeat(Replica[] group) {
    for (Replica member : group) {
      for (int tick = 0; tick < Timing.DEFAULT.heartbeatTicks(); tick++) {
        member.step(TICK, effects);
      }
      send(member);
    }
    settle(group);
    if (!group[0].isLeader()) {
      throw new IllegalStateException("an idle group has lost its leader");
    }
  }

  private void stepAll(Replica[] group, Event event) {
    for (Replica member : group) {
      member.step(event, effects);
      send(member);
    }
    settle(group);
  }

  private void settle(Replica[] group) {
    for (InFlight next = inFlight.poll(); next != null; next = inFlight.poll()) {
      Replica receiver = group[next.to() - 1];
      receiver.receive(next.envelope(), effects);
      send(receiver);
    }
  }

  private void send(Replica member) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send(int to, Message message)) {
        inFlight.add(new InFlight(to, member.envelope(message)));
      } else if (effect instanceof Effect.Broadcast(Message message)) {
        member.audience().forEach(to -> inFlight.add(new InFlight(to, member.envelope(message))));
      }
    }
    effects.clear();
  }
}
