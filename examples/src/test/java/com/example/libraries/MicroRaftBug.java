package com.example.libraries;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What trials found in MicroRaft, played with the library alone. Each is true if the bug shows. */
enum MicroRaftBug implements BooleanSupplier {
  /** A former leader cannot match the entry at the end of its own snapshot. */
  ENTRY_AFTER_A_SNAPSHOT_REFUSED {
    @Override
    public boolean getAsBoolean() {
      Group group = new Group(3, 5);
      Member old = group.elect(group.members);
      old.write("a", "b", "c", "d"); // With the entry of its term, they fill a snapshot.
      group.connect(group.except(old));
      old.write("lost", "lost too");
      group.elect(group.except(old)).write("e");
      group.connect(group.members);
      group.pass(60);
      return !old.applied.contains("e");
    }
  },

  /** An old acknowledgment stands in for a third member of five. */
  ACKNOWLEDGMENT_OF_AN_EARLIER_TERM_COUNTED {
    @Override
    public boolean getAsBoolean() {
      Group group = new Group(5, 100);
      Member first = group.elect(group.members);
      Member witness = group.except(first).getFirst();
      List<Member> rest = group.except(first, witness);
      group.links = (from, to) -> from == first && to == witness;
      first.write("a", "b", "c", "d");
      group.pass(1); // The leader repeats its message, now with all four.
      List<Runnable> lateAnswers = List.copyOf(witness.undelivered);
      Member second = group.elect(rest);
      group.connect(group.members);
      group.pass(5);
      var _ = second.raft.transferLeadership(first);
      group.pass(5);

      group.connect(List.of(first, second));
      first.write("x");
      lateAnswers.forEach(Runnable::run);
      group.elect(group.except(first, second)).write("y");
      return first.applied.contains("x")
          && witness.applied.contains("y")
          && !witness.applied.contains("x");
    }
  },

  /** A follower that hears its leader again during a pre-vote never starts another. */
  NO_ELECTION_AFTER_AN_INTERRUPTED_PRE_VOTE {
    @Override
    public boolean getAsBoolean() {
      Group group = new Group(3, 100);
      Member leader = group.elect(group.members);
      for (Member follower : group.except(leader)) {
        group.connect(group.except(follower));
        group.pass(5);
        group.connect(group.members);
        group.pass(5);
      }
      group.connect(group.except(leader));
      group.pass(600);
      return group.except(leader).stream().noneMatch(Member::leads);
    }
  };

  /** Nodes on one thread, in virtual time. A message takes a millisecond. */
  private static final class Group implements RaftNodeExecutor {
    final List<Member> members;
    BiPredicate<Member, Member> links = (_, _) -> true;
    private final TreeMap<Long, ArrayDeque<Runnable>> tasks = new TreeMap<>();
    private long nowMs = 1_000_000;

    Group(int size, int snapshotEntries) {
      members = IntStream.range(0, size).mapToObj(id -> new Member(this, id)).toList();
      InstantSource time = () -> Instant.ofEpochMilli(nowMs);
      RaftConfig config =
          RaftConfig.newBuilder()
              .setLeaderHeartbeatPeriodSecs(1)
              .setLeaderHeartbeatTimeoutSecs(3)
              .setCommitCountToTakeSnapshot(snapshotEntries)
              .build();
      for (Member each : members) {
        each.raft =
            RaftNode.newBuilder()
                .setGroupId("alone")
                .setLocalEndpoint(each)
                .setInitialGroupMembers(List.copyOf(members))
                .setConfig(config)
                .setExecutor(this)
                .setTransport(each)
                .setStateMachine(each)
                .setClock(time.withZone(ZoneOffset.UTC))
                .setRandom(new Random(each.id))
                .build();
        var _ = each.raft.start();
      }
    }

    List<Member> except(Member... some) {
      return members.stream().filter(each -> !List.of(some).contains(each)).toList();
    }

    /** Only these members reach each other from now on. */
    void connect(List<Member> side) {
      links = (from, to) -> side.contains(from) && side.contains(to);
    }

    Member elect(List<Member> side) {
      connect(side);
      pass(20);
      return side.stream().filter(Member::leads).findFirst().orElseThrow();
    }

    void pass(int seconds) {
      long endMs = nowMs + 1000L * seconds;
      while (tasks.firstKey() <= endMs) {
        Map.Entry<Long, ArrayDeque<Runnable>> due = tasks.pollFirstEntry();
        nowMs = due.getKey();
        due.getValue().forEach(Runnable::run);
      }
      nowMs = endMs;
    }

    @Override
    public void execute(Runnable task) {
      schedule(task, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public void submit(Runnable task) {
      execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
      tasks.computeIfAbsent(nowMs + unit.toMillis(delay), _ -> new ArrayDeque<>()).add(task);
    }
  }

  private static final class Member implements RaftEndpoint, Transport, StateMachine {
    final Group group;
    final int id;
    final List<Object> applied = new ArrayList<>();

    /** Each delivers a message of this member that a cut link kept back. */
    final List<Runnable> undelivered = new ArrayList<>();

    RaftNode raft;

    Member(Group group, int id) {
      this.group = group;
      this.id = id;
    }

    boolean leads() {
      return equals(raft.getTerm().getLeaderEndpoint());
    }

    void write(String... values) {
      for (String each : values) {
        var _ = raft.replicate(each);
      }
      group.pass(1);
    }

    @Override
    public Object getId() {
      return id;
    }

    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
      Runnable arrival = () -> ((Member) to).raft.handle(message);
      if (group.links.test(this, (Member) to)) {
        group.schedule(arrival, 1, TimeUnit.MILLISECONDS);
      } else {
        undelivered.add(arrival);
      }
    }

    @Override
    public boolean isReachable(RaftEndpoint peer) {
      return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
      return applied.add(operation);
    }

    @Override
    public Object getNewTermOperation() {
      return "new term";
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept(List.copyOf(applied));
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      applied.clear();
      applied.addAll((List<?>) chunks.getFirst());
    }
  }
}
