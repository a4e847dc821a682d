package io.quorate.fabric.switchprogram;

import io.quorate.base.program.LogDisk;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Host;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Event;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import io.quorate.spi.Traceable;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's ordering protocol in place of a replica. Its frames are wrapped in CUSTOM messages,
 * so that flows forward them and corrupted ones are dropped.
 *
 * <p>Actions after a save wait until the record is durable. Each start creates a new {@link
 * Member}; the actions of a stopped one are ignored.
 */
public final class ProtocolProcess implements MemberProgram {

  /** A client's packet must be this much shorter than the protocol's longest frame. */
  public static final int ROOM_BYTES = 80;

  /** Each start numbers its frames from a multiple of this power of two. */
  private static final int START_SHIFT = 40;

  private final ProtocolGroup group;
  private final int node;
  private final @Nullable LogDisk disk;
  private final SeededRandom seeds;
  private final ProgramHost host;
  private final ProgramCounters counters;
  private final Registers registers;
  private final HostSide delivery;
  private Member member;
  private List<byte[]> saved = List.of();
  private long readsServed;

  /**
   * @param disk null in a volatile group
   * @param seeds gives the seed of each start
   */
  public ProtocolProcess(
      ProtocolGroup group,
      int node,
      @Nullable LogDisk disk,
      SeededRandom seeds,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers,
      HostSide delivery) {
    this.group = group;
    this.node = node;
    this.disk = disk;
    this.seeds = seeds;
    this.host = host;
    this.counters = counters;
    this.registers = registers;
    this.delivery = delivery;
    this.member = new Member(0);
  }

  /** Reads the saved records and cuts off a torn one. The next boot starts a new instance. */
  public void recover(int incarnation) {
    stop();
    if (disk != null) {
      SavedRecords.Found found = SavedRecords.read(disk.read());
      disk.cut(disk.start() + found.bytes());
      saved = found.records();
    }
    member = new Member(incarnation);
  }

  @Override
  public void step(Event event) {
    if (event instanceof Event.Ticked) {
      call(OrderingProtocol::tick);
    } else if (event instanceof Event.Booted) {
      member.isRunning = true;
      member.follow(group.description.node(group.description.leader()));
      call(protocol -> {
        protocol.start(member, saved);
        member.hasStarted = true;
      });
      saved = List.of();
    }
  }

  /** All calls of the user's code pass here. */
  private void call(Consumer<OrderingProtocol> step) {
    if (!member.isRunning) {
      return;
    }
    try {
      step.accept(member.protocol);
      member.sync();
      group.stepped(node, member.protocol);
    } catch (RuntimeException | AssertionError thrown) {
      group.code.onThrown().accept(thrown);
      throw thrown;
    } catch (LinkageError | StackOverflowError thrown) {
      group.code.onThrown().accept(thrown);
      throw BrokenRule.of(thrown);
    }
  }

  @Override
  public void stop() {
    member.isRunning = false;
    member.waiting.clear();
  }

  @Override
  public boolean isFull() {
    return member.isOut;
  }

  public void read(long read) {
    host.readAsked(read);
    call(protocol -> protocol.read(read));
  }

  /** The clients' reads that this member has answered from its own copy, in all starts. */
  public long readsServed() {
    return readsServed;
  }

  /** Tells the protocol which voters are wanted. */
  public void change(List<Integer> voters) {
    call(protocol -> protocol.change(ascending(voters)));
  }

  private static Set<Integer> ascending(List<Integer> members) {
    return Collections.unmodifiableSet(new TreeSet<>(members));
  }

  /**
   * The protocol's instance since the last start. It has no role and no state until it has started.
   */
  public Traceable protocol() {
    return member.hasStarted ? member.protocol : new Starting(member.protocol);
  }

  private record Starting(Traceable protocol) implements Traceable {
    @Override
    public String describe(byte[] frame) {
      return protocol.describe(frame);
    }

    @Override
    public long slot(byte[] frame) {
      return protocol.slot(frame);
    }

    @Override
    public String describeRecord(byte[] record) {
      return protocol.describeRecord(record);
    }
  }

  /** What a protocol saved, given the bytes that were appended to its disk. */
  public static byte[] content(byte[] appended) {
    return SavedRecords.read(appended).records().getFirst();
  }

  @Override
  public long nextSlot() {
    return member.nextSlot();
  }

  @Override
  public Verdict run(Frame frame, Set<EtherType> expected) {
    return run(frame, expected, false);
  }

  /** With {@code mayRead}, a client's frame is known to be for the key-value service. */
  Verdict run(Frame frame, Set<EtherType> expected, boolean mayRead) {
    switch (PaxosFrame.read(frame.bytes())) {
      case Decoded.Malformed malformed -> counters.count(Reason.MALFORMED_FRAME);
      case Decoded.Frame read -> {
        Envelope envelope = read.envelope();
        if (!expected.contains(EtherType.of(envelope.message()))) {
          counters.count(Reason.WRONG_PROGRAM);
        } else if (member.isRunning) {
          host.received(envelope.sender(), envelope.message());
          receive(envelope, mayRead);
        }
      }
    }
    return Verdict.STOP;
  }

  private void receive(Envelope envelope, boolean mayRead) {
    switch (envelope.message()) {
      case Message.Client(Value value) -> {
        group.requests++;
        long read = mayRead && member.reads != null ? member.reads.add(value.bytes()) : -1;
        if (read >= 0) {
          read(read);
        } else {
          call(protocol -> protocol.receive(ProtocolNode.CLIENT, Decisions.request(value)));
        }
      }
      case Message.Custom answer when MessageParts.isAboutRead(answer) ->
          member.decisions.whenDelivered(
              answer.slot(), () -> member.reply(answer.value().sequence()));
      case Message.Custom part -> {
        byte[] message = member.parts.join(envelope.sender(), part);
        if (message != null) {
          call(protocol -> protocol.receive(envelope.sender(), message));
        }
      }
      default -> counters.count(Reason.WRONG_PROGRAM);
    }
  }

  /** One incarnation of the member. */
  private final class Member implements ProtocolNode {
    private final OrderingProtocol protocol = group.code.members().get();
    private final RandomGenerator random = new SeededRandom(seeds.nextLong());

    /** Null unless the protocol has reads, and this member decides all slots. */
    private final @Nullable ClientReads reads;

    private final Decisions decisions;
    private final FloodLimit floodLimit = new FloodLimit(node);
    private final MessageParts parts =
        new MessageParts(() -> counters.count(Reason.UNFINISHED_MESSAGE));

    /** The oldest save that is not yet durable, and all actions after it. */
    private final ArrayDeque<Action> waiting = new ArrayDeque<>();

    private boolean isRunning;
    private boolean hasStarted;
    private boolean isOut;
    private boolean isSyncing;
    private @Nullable Ballot followed;
    private long nextNumber;

    /**
     * What a call of the protocol first threw. Libraries often catch what their callbacks throw.
     */
    private @Nullable RuntimeException broken;

    Member(int incarnation) {
      this.nextNumber = (long) incarnation << START_SHIFT;
      this.reads =
          group.has(Feature.READS) && group.serving.contains(node)
              ? new ClientReads(
                  group.stores.get(), group.directory, node, incarnation, group.frameBytesMax)
              : null;
      this.decisions =
          new Decisions(node, group, host, registers, delivery, reads, action -> act(action::run));
    }

    @Override
    public int id() {
      return node;
    }

    @Override
    public int members() {
      return group.description.members().size();
    }

    @Override
    public int frameBytesMax() {
      return group.frameBytesMax;
    }

    @Override
    public Map<String, String> settings() {
      return group.description.protocol().settings();
    }

    @Override
    public long nowNs() {
      return host.nowNs();
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public void send(int to, byte[] frame) {
      multicast(List.of(to), frame);
    }

    @Override
    public Set<Integer> serving() {
      return ascending(group.serving);
    }

    @Override
    public void multicast(Collection<Integer> members, byte[] frame) {
      List<Integer> to = members.stream().distinct().sorted().toList();
      check(() -> to.forEach(each -> requireFit(each, frame)));
      long slot = new Labels(protocol).slot(frame);
      List<Message.Custom> frames = MessageParts.cut(frame, slot, nextNumber, frameBytesMax());
      nextNumber += frames.size();
      check(() -> floodLimit.count(frames.size(), group.requests, nowNs()));
      if (frames.size() > 1) {
        byte[] whole = frame.clone();
        act(() -> host.sendsInParts(frames.getFirst(), whole));
      }
      act(() -> frames.forEach(each -> to.forEach(member -> transmit(member, each))));
    }

    private void requireFit(int to, byte[] frame) {
      requireMember(to);
      boolean isCut = group.has(Feature.LONG_MESSAGES);
      int most = isCut ? MessageParts.MESSAGE_BYTES_MAX : frameBytesMax();
      if (frame.length > most) {
        throw new IllegalArgumentException(
            String.format(Locale.ROOT, "a frame of %,d bytes; at most %,d", frame.length, most)
                + (isCut ? "" : ", unless features() names LONG_MESSAGES"));
      }
    }

    private void requireMember(int id) {
      if (id < 1 || id > members()) {
        throw new IllegalArgumentException("no member " + id + "; there are 1 to " + members());
      }
    }

    private void transmit(int to, Message message) {
      host.sent(to, message);
      host.emit(frame(Addressing.ofNode(group.description.id(), to), message));
    }

    private byte[] frame(long destination, Message message) {
      int id = group.description.id();
      return PaxosFrame.of(
          destination, Addressing.ofNode(id, node), new Envelope(id, node, 0, message));
    }

    @Override
    public void save(byte[] record) {
      if (disk == null) {
        return;
      }
      if (isRunning && disk.append(SavedRecords.encode(record))) {
        waiting.add(new PendingSave());
      } else {
        isOut |= isRunning;
        isRunning = false;
      }
    }

    @Override
    public void decided(long slot, byte[] request) {
      check(() -> decisions.decide(slot, request));
    }

    @Override
    public long nextSlot() {
      return decisions.nextSlot();
    }

    @Override
    public byte[] snapshot() {
      require(Feature.SNAPSHOTS);
      return decisions.snapshot();
    }

    @Override
    public void restore(byte[] snapshot) {
      require(Feature.SNAPSHOTS);
      check(() -> decisions.restore(snapshot));
    }

    @Override
    public void answer(long read) {
      require(Feature.READS);
      long nextSlot = nextSlot();
      int origin = ClientReads.originOf(read);
      act(() -> host.readAnswered(read, nextSlot));
      if (origin == node) {
        act(() -> reply(read));
      } else if (origin != 0) {
        check(() -> requireMember(origin));
        act(() -> transmit(origin, MessageParts.aboutRead(read, nextSlot, new byte[0])));
      }
    }

    /** Only a client's own switch can send it a datagram. */
    private void reply(long read) {
      byte[] reply = reads == null ? null : reads.reply(read);
      if (reply != null) {
        readsServed++;
        Host client = group.directory.client(Ipv4.destination(reply, Ethernet.HEADER_BYTES));
        Message wrapped = MessageParts.aboutRead(read, Message.Custom.NO_SLOT, reply);
        boolean isOwn = client != null && group.description.node(client.attachedTo()) == node;
        host.relay(isOwn ? reply : frame(Ethernet.destination(reply), wrapped));
      }
    }

    @Override
    public Set<Integer> firstVoters() {
      return group.has(Feature.CHANGES)
          ? ascending(group.first.acceptors())
          : ProtocolNode.super.firstVoters();
    }

    @Override
    public void decidedVoters(long slot, Set<Integer> voters) {
      require(Feature.CHANGES);
      check(() -> decisions.decideVoters(slot, voters));
    }

    private void require(Feature feature) {
      if (!group.has(feature)) {
        throw broke(new IllegalStateException("features() does not name " + feature));
      }
    }

    private void check(Action call) {
      try {
        call.run();
      } catch (RuntimeException e) {
        throw broke(e);
      }
    }

    private RuntimeException broke(RuntimeException thrown) {
      broken = broken == null ? thrown : broken;
      return thrown;
    }

    @Override
    public void follow(int leader) {
      follow(leader, 0);
    }

    @Override
    public void follow(int leader, long term) {
      check(() -> requireMember(leader));
      if (term < 0 || term > Integer.MAX_VALUE) {
        throw broke(
            new IllegalArgumentException("term " + term + " is not in 0.." + Integer.MAX_VALUE));
      }
      Ballot ballot = new Ballot((int) term, leader);
      if (!ballot.equals(followed)) { // Members often name their leader with each message.
        followed = ballot;
        act(() -> host.leaderChanged(leader, ballot));
      }
    }

    private void act(Action action) {
      if (!isRunning) {
        return;
      }
      if (waiting.isEmpty()) {
        action.run();
      } else {
        waiting.add(action);
      }
    }

    /**
     * Throws what the protocol has caught, and starts a sync if one is needed. Call after each
     * protocol callback.
     */
    private void sync() {
      if (broken != null) {
        throw broken;
      }
      if (disk != null && isRunning && !isSyncing && !waiting.isEmpty()) {
        isSyncing = true;
        int covered = (int) waiting.stream().filter(each -> each instanceof PendingSave).count();
        disk.sync(() -> synced(covered));
      }
    }

    /** Runs the actions that waited for the oldest {@code covered} records. */
    private void synced(int covered) {
      isSyncing = false;
      int left = covered;
      while (isRunning
          && !waiting.isEmpty()
          && (left > 0 || !(waiting.peek() instanceof PendingSave))) {
        Action next = waiting.remove();
        left -= next instanceof PendingSave ? 1 : 0;
        next.run();
      }
      sync();
    }
  }

  @FunctionalInterface
  private interface Action {
    void run();
  }

  /** Marks a record that is not yet durable in the queue of actions. */
  private record PendingSave() implements Action {
    @Override
    public void run() {}
  }
}
