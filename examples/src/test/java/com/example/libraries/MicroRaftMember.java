package com.example.libraries;

import static io.microraft.MembershipChangeMode.*;
import static io.microraft.report.RaftNodeReport.RaftNodeReportReason.ROLE_CHANGE;
import static java.lang.reflect.Proxy.newProxyInstance;

import io.microraft.*;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.*;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.persistence.*;
import io.microraft.persistence.*;
import io.microraft.report.RaftNodeReport;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import io.quorate.spi.*;
import io.quorate.testkit.*;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs MicroRaft in a trial; {@code docs/test/protocols.md} explains each part. */
class MicroRaftMember
    implements OrderingProtocol, RaftNodeExecutor, Transport, StateMachine, InternalCommitAware {
  record Peer(Integer getId) implements RaftEndpoint, java.io.Serializable {}

  private static final String NOISE = "groupId=trial, sender=[^,]*, |, operation=[^,}]*";
  private final VirtualClock clock = new VirtualClock();
  private final List<byte[]> unflushed = new ArrayList<>();
  private ProtocolNode node;
  private RaftNode raft;

  @Override
  public Set<Feature> features() {
    return EnumSet.allOf(Feature.class);
  }

  @Override
  public void start(ProtocolNode started, List<byte[]> saved) {
    node = started;
    var config = RaftConfig.newBuilder().setCommitCountToTakeSnapshot(10);
    config.setLeaderHeartbeatPeriodSecs(1).setLeaderHeartbeatTimeoutSecs(3);
    var builder = RaftNode.newBuilder().setGroupId("trial").setConfig(config.build());
    builder.setExecutor(this).setTransport(this).setStateMachine(this).setClock(clock);
    builder.setRandom(Random.from(node.random())).setRaftNodeReportListener(this::follow);
    Class<?>[] store = {RaftStore.class};
    builder.setStore((RaftStore) newProxyInstance(store[0].getClassLoader(), store, this::save));
    RestoredRaftState restored = restore(saved);
    if (restored == null) {
      var founders = node.firstVoters().stream().<RaftEndpoint>map(Peer::new).toList();
      builder.setLocalEndpoint(new Peer(node.id())).setInitialGroupMembers(founders);
    }
    raft = (restored == null ? builder : builder.setRestoredState(restored)).build();
    var _ = raft.start();
    clock.runDueTasks();
  }

  @Override
  public void tick() {
    clock.advance(Duration.ofMillis(50));
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      var _ = raft.replicate(frame);
    } else {
      raft.handle(Serialized.read(frame, RaftMessage.class));
    }
    clock.runDueTasks();
  }

  @Override
  public void read(long read) {
    var _ = raft.query(read, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
    clock.runDueTasks();
  }

  @Override
  public void change(Set<Integer> wanted) {
    var add = wanted.stream().filter(id -> !voters().contains(id)).findFirst();
    var remove = voters().stream().filter(id -> !wanted.contains(id)).findFirst();
    var mode = add.isPresent() ? ADD_OR_PROMOTE_TO_FOLLOWER : REMOVE_MEMBER;
    long index = raft.getCommittedMembers().getLogIndex();
    var _ = add.or(() -> remove).map(id -> raft.changeMembership(new Peer(id), mode, index));
    clock.runDueTasks();
  }

  @Override
  public String describe(byte[] frame) {
    return Serialized.read(frame, Object.class).toString().replaceAll(NOISE, "");
  }

  private void follow(RaftNodeReport now) {
    if (now.getReason() == ROLE_CHANGE && now.getTerm().getLeaderEndpoint() instanceof Peer by) {
      node.follow(by.getId(), now.getTerm().getTerm());
    }
  }

  @Override
  public void execute(Runnable task) {
    clock.schedule(task, Duration.ZERO);
  }

  @Override
  public void submit(Runnable task) {
    execute(task);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    clock.schedule(task, Duration.ofNanos(unit.toNanos(delay)));
  }

  @Override
  public void send(RaftEndpoint to, RaftMessage message) {
    node.send((Integer) to.getId(), Serialized.bytes(message));
  }

  @Override
  public boolean isReachable(RaftEndpoint peer) {
    return true;
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (operation instanceof Long read) {
      node.answer(read);
    } else {
      node.decided(index - 1, (byte[]) operation);
    }
    return index;
  }

  @Override
  public Object getNewTermOperation() {
    return new byte[0];
  }

  @Override
  public void onInternalCommit(long index) {
    node.decidedVoters(index - 1, Set.copyOf(voters()));
  }

  private List<Integer> voters() {
    var peers = raft.getCommittedMembers().getVotingMembers();
    return peers.stream().map(each -> (Integer) each.getId()).toList();
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    chunks.accept(node.snapshot());
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    node.restore((byte[]) chunks.getFirst());
  }

  private Object save(Object store, Method call, Object[] arguments) {
    if (call.getName().matches("persist.*|truncateLogEntriesFrom")) {
      unflushed.add(Serialized.bytes(arguments[0]));
    }
    if (call.getName().matches("flush|persistAndFlush.*")) {
      unflushed.forEach(node::save);
      unflushed.clear();
    }
    return null;
  }

  private static RestoredRaftState restore(List<byte[]> saved) {
    var models = new DefaultRaftModelFactory();
    RaftEndpointPersistentState self = null;
    RaftGroupMembersView founders = null;
    RaftTermPersistentState term = models.createRaftTermPersistentStateBuilder().build();
    SnapshotEntry snapshot = null;
    TreeMap<Long, LogEntry> log = new TreeMap<>();
    for (byte[] record : saved) {
      switch (Serialized.read(record, Object.class)) {
        case RaftEndpointPersistentState state -> self = state;
        case RaftGroupMembersView members -> founders = members;
        case RaftTermPersistentState state -> term = state;
        case List<?> all -> all.forEach(e -> log.put(((LogEntry) e).getIndex(), (LogEntry) e));
        case Long cut -> log.tailMap(cut).clear();
        case Object other -> {
          var chunk = (SnapshotChunk) other;
          var whole = models.createSnapshotEntryBuilder().setSnapshotChunks(List.of(chunk));
          whole.setIndex(chunk.getIndex()).setTerm(chunk.getTerm());
          snapshot = whole.setGroupMembersView(chunk.getGroupMembersView()).build();
        }
      }
    }
    var entries = List.copyOf(log.values());
    return founders == null ? null : new RestoredRaftState(self, founders, term, snapshot, entries);
  }
}
