package com.example.libraries;

import io.quorate.spi.*;
import java.io.*;
import java.lang.reflect.*;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.Callable;
import org.jgroups.*;
import org.jgroups.blocks.MethodCall;
import org.jgroups.protocols.raft.*;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.jgroups.util.*;

/** Runs jgroups-raft in a trial, in place of the stack below it and of its two threads. */
class JGroupsRaftMember extends Protocol implements OrderingProtocol, StateMachine {
  private static final int HEARTBEAT_TICKS = 15;
  final Replication raft = new Replication().setId((short) 521);
  private final Election election = new Election().setId((short) 520);
  private final Map<Integer, Long> lastReceived = new TreeMap<>();
  private ProtocolNode node;
  private long lastSent;
  private int ticksLeft;

  @Override
  public Set<Feature> features() {
    return Set.of(Feature.READS, Feature.LONG_MESSAGES);
  }

  @Override
  public void start(ProtocolNode started, List<byte[]> saved) {
    node = started;
    raft.raftId("" + node.id()).members(node.firstVoters().stream().map(id -> "" + id).toList());
    raft.setAddress(address(node.id())).setDownProtocol(this);
    election.raft(raft).setAddress(raft.getAddress()).setUpProtocol(raft).setDownProtocol(this);
    raft.handleView(election.see(node.firstVoters().stream().map(id -> address(id)).toList()));
    call(() -> raft.startWith((Log) durableLog(saved)));
    ticksLeft = timeout();
  }

  @Override
  public void tick() {
    election.tick();
    if (--ticksLeft == 0 || (raft.isLeader() && ticksLeft > HEARTBEAT_TICKS)) {
      ticksLeft = timeout();
      election.timeOut();
      raft.flushCommitTable();
    }
  }

  private int timeout() {
    return raft.isLeader() ? HEARTBEAT_TICKS : node.random().nextInt(60, 120);
  }

  /** JGroups neither reorders nor repeats messages, so one that comes late is dropped. */
  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT && raft.isLeader()) {
      var _ = raft.setAsync(frame, 0, frame.length, null);
    } else if (from > 0 && lastReceived.getOrDefault(from, 0L) < Bits.readLong(frame, 0)) {
      lastReceived.put(from, Bits.readLong(frame, 0));
      election.up(message(frame));
    }
    raft.work();
    if (from != node.id() && address(from).equals(raft.leader())) {
      node.follow(from, raft.currentTerm());
      ticksLeft = timeout();
    }
  }

  @Override
  public void read(long read) {
    if (raft.isLeader()) {
      var _ = call(() -> raft.getAsync(ByteBuffer.allocate(8).putLong(read).array(), 0, 8, null));
      raft.work();
    }
  }

  @Override
  public Object down(Message message) {
    ByteArray bytes = call(() -> Util.messageToByteBuffer(message.setSrc(raft.getAddress())));
    lastSent = Math.max(lastSent + 1, node.nowNs());
    var frame = ByteBuffer.allocate(8 + bytes.getLength()).putLong(lastSent).put(bytes.getBytes());
    int skipped = message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK) ? node.id() : 0;
    node.firstVoters().stream()
        .filter(id -> message.dest() == null ? id != skipped : address(id).equals(message.dest()))
        .forEach(id -> node.send(id, frame.array()));
    return null;
  }

  private static Message message(byte[] frame) {
    return call(() -> Util.messageFromByteBuffer(frame, 8, frame.length - 8));
  }

  @Override
  public String describe(byte[] frame) {
    return message(frame).getHeaders().values().iterator().next().toString();
  }

  @Override
  public byte[] apply(byte[] data, int offset, int length, boolean wantsAReply) {
    if (length == 8) {
      node.answer(Bits.readLong(data, offset));
    } else {
      node.decided(node.nextSlot(), Arrays.copyOfRange(data, offset, offset + length));
    }
    return null;
  }

  /** No run fills the log enough for a snapshot. */
  @Override
  public void readContentFrom(DataInput in) {}

  @Override
  public void writeContentTo(DataOutput out) {}

  private static Address address(int id) {
    return new ExtendedUUID(0, id).put(RAFT.raft_id_key, Util.stringToBytes("" + id));
  }

  private static <T> T call(Callable<T> action) {
    try {
      return action.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** The library's log in memory. Each call that changes it is saved, and made again at a start. */
  private Object durableLog(List<byte[]> saved) throws Exception {
    var memory = new InMemoryLog();
    memory.init(java.util.UUID.randomUUID().toString(), Map.of());
    InMemoryLog.logs.values().remove(memory);
    for (byte[] record : saved) {
      Util.<MethodCall>streamableFromByteBuffer(MethodCall::new, record).invoke(memory);
    }
    InvocationHandler saver =
        (_, method, arguments) -> {
          if (arguments != null && !method.getName().matches("get|forEach")) {
            node.save(Util.streamableToByteBuffer(new MethodCall(method, arguments)));
          }
          return method.invoke(memory, arguments);
        };
    return Proxy.newProxyInstance(Log.class.getClassLoader(), new Class<?>[] {Log.class}, saver);
  }

  final class Replication extends RAFT {
    RAFT startWith(Log durable) throws Exception {
      log(durable).stateMachine(JGroupsRaftMember.this);
      init();
      runner =
          new Runner("none", () -> {}, null) {
            @Override
            public synchronized Runner start() {
              return this;
            }
          };
      start();
      return this;
    }

    void work() {
      if (!processing_queue.isEmpty()) {
        processQueue();
      }
    }
  }

  /** Whoever misses the leader runs a round of votes, as the coordinator of a new view would. */
  private final class Election extends ELECTION {
    private long term;
    private int ticksToCount;

    View see(List<Address> all) {
      view = View.create(address(1), 1, all);
      return view;
    }

    void timeOut() {
      if (raft.isLeader()) {
        node.follow(node.id(), raft.currentTerm());
        sendLeaderElectedMessage(raft.leader(), raft.currentTerm());
      } else {
        term = raft.createNewTerm();
        ticksToCount = 5;
        getVotes().reset(view.getMembers());
        sendVoteRequest(term);
      }
    }

    void tick() {
      if (--ticksToCount == 0 && getVotes().numberOfValidResponses() >= raft.majority()) {
        raft.setLeaderAndTerm(determineLeader(), term);
        sendLeaderElectedMessage(determineLeader(), term);
      }
    }
  }
}
