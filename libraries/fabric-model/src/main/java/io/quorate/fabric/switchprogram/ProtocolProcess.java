package io.quorate.fabric.switchprogram;

import io.quorate.base.program.LogDisk;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.paxos.Ballot;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's ordering protocol in place of a replica. Its frames are wrapped in ACCEPT messages,
 * so the existing flows forward them and corrupted ones are dropped.
 *
 * <p>Actions after a save wait until the record is durable. Each start creates a new {@link
 * Member}; the actions of a stopped one are ignored.
 */
public final class ProtocolProcess implements MemberProgram {

  /** A client's packet must be this much shorter than the protocol's longest frame. */
  public static final int ROOM_BYTES = 80;

  /** A member that sends more in a second, and so many for each request, floods the fabric. */
  private static final int FRAMES_A_SECOND_MAX = 100_000;

  private static final int FRAMES_A_REQUEST_MAX = 32;

  private static final long SECOND_NS = 1_000_000_000;

  /**
   * A member's configuration.
   *
   * @param group the group id
   * @param node the member's node id
   * @param members the group's size
   * @param leader the initial destination of client requests
   * @param serving the member of each server
   * @param frameBytesMax maximum frame length for the protocol
   */
  public record Place(
      int group, int node, int members, int leader, List<Integer> serving, int frameBytesMax) {}

  private final Place place;
  private final ProtocolGroup group;
  private final Supplier<? extends OrderingProtocol> protocols;
  private final LogDisk disk;
  private final LongSupplier clockNs;
  private final Supplier<? extends RandomGenerator> randoms;
  private final ProgramHost host;
  private final ProgramCounters counters;
  private final Registers registers;
  private final HostSide delivery;
  private Member member;
  private long framesSent;

  /** Start of the current rate-limit second; {@code framesBefore} is the count at that time. */
  private long secondNs;

  private long framesBefore;
  private long requestsBefore;

  /**
   * @param protocols creates a protocol instance for each start
   * @param randoms creates a generator for each start
   */
  public ProtocolProcess(
      Place place,
      ProtocolGroup group,
      Supplier<? extends OrderingProtocol> protocols,
      LogDisk disk,
      LongSupplier clockNs,
      Supplier<? extends RandomGenerator> randoms,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers,
      HostSide delivery) {
    this.place = place;
    this.group = group;
    this.protocols = protocols;
    this.disk = disk;
    this.clockNs = clockNs;
    this.randoms = randoms;
    this.host = host;
    this.counters = counters;
    this.registers = registers;
    this.delivery = delivery;
    this.member = new Member();
  }

  /** Starts or restarts the member from its saved records. */
  public void start() {
    stop();
    SavedRecords.Found found = SavedRecords.read(disk.read());
    disk.cut(disk.start() + found.bytes());
    member = new Member();
    member.isRunning = true;
    member.follow(place.leader());
    member.protocol.start(member, found.records());
    member.hasStarted = true;
    member.sync();
  }

  /** Stops the member and discards the actions that wait for a sync. */
  public void stop() {
    member.isRunning = false;
    member.waiting.clear();
  }

  /** True if the member stopped because its disk was full. */
  public boolean isOut() {
    return member.isOut;
  }

  public void tick() {
    if (member.isRunning) {
      member.protocol.tick();
      member.sync();
    }
  }

  public void read(long read) {
    if (member.isRunning) {
      member.protocol.read(read);
      member.sync();
    }
  }

  /** Tells the protocol which voters are wanted. */
  public void change(List<Integer> voters) {
    if (member.isRunning) {
      member.protocol.change(ascending(voters));
      member.sync();
    }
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

  /** The slot that this member decides next. */
  public long nextSlot() {
    return member.nextSlot();
  }

  @Override
  public Verdict run(Frame frame, Set<EtherType> expected) {
    switch (PaxosFrame.read(frame.bytes())) {
      case Decoded.Malformed malformed -> counters.count(Reason.MALFORMED_FRAME);
      case Decoded.Frame read -> {
        Envelope envelope = read.envelope();
        if (!expected.contains(EtherType.of(envelope.message()))) {
          counters.count(Reason.WRONG_PROGRAM);
        } else if (member.isRunning) {
          host.received(envelope.sender(), envelope.message());
          receive(envelope);
          member.sync();
        }
      }
    }
    return Verdict.STOP;
  }

  private void receive(Envelope envelope) {
    switch (envelope.message()) {
      case Message.Client(Value value) -> {
        group.requests++;
        member.protocol.receive(ProtocolNode.CLIENT, Decisions.request(value));
      }
      case Message.Accept part -> {
        byte[] message = member.parts.join(part);
        if (message != null) {
          member.protocol.receive(envelope.sender(), message);
        }
      }
      default -> counters.count(Reason.WRONG_PROGRAM);
    }
  }

  /** One incarnation of the member. */
  private final class Member implements ProtocolNode {
    private final OrderingProtocol protocol = protocols.get();
    private final RandomGenerator random = randoms.get();

    private final Decisions decisions =
        new Decisions(place.node(), group, host, registers, delivery, action -> act(action::run));
    private final MessageParts parts =
        new MessageParts(() -> counters.count(Reason.UNFINISHED_MESSAGE));

    /** The oldest save that is not yet durable, and all actions after it. */
    private final ArrayDeque<Action> waiting = new ArrayDeque<>();

    private boolean isRunning;
    private boolean hasStarted;
    private boolean isOut;
    private boolean isSyncing;
    private int followed;

    /**
     * What a call of the protocol first threw. Libraries often catch what their callbacks throw.
     */
    private @Nullable RuntimeException broken;

    @Override
    public int id() {
      return place.node();
    }

    @Override
    public int members() {
      return place.members();
    }

    @Override
    public int frameBytesMax() {
      return place.frameBytesMax();
    }

    @Override
    public long nowNs() {
      return clockNs.getAsLong();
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
      return ascending(place.serving());
    }

    @Override
    public void multicast(Collection<Integer> members, byte[] frame) {
      List<Integer> to = members.stream().distinct().sorted().toList();
      check(() -> to.forEach(each -> requireFit(each, frame)));
      List<Value> frames = MessageParts.cut(frame, frameBytesMax());
      if (frames.size() > 1) {
        byte[] whole = frame.clone();
        act(() -> host.sendsInParts(nextFrame(frames.getFirst()), whole));
      }
      act(() -> frames.forEach(each -> transmit(to, each)));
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

    private Message.Accept nextFrame(Value content) {
      return new Message.Accept(new Ballot(0, place.node()), framesSent, content);
    }

    private void requireMember(int node) {
      if (node < 1 || node > members()) {
        throw new IllegalArgumentException("no member " + node + "; there are 1 to " + members());
      }
    }

    private void transmit(List<Integer> to, Value content) {
      if (clockNs.getAsLong() - secondNs >= SECOND_NS) {
        secondNs = clockNs.getAsLong();
        framesBefore = framesSent;
        requestsBefore = group.requests;
      } else if (framesSent - framesBefore
          >= FRAMES_A_SECOND_MAX + FRAMES_A_REQUEST_MAX * (group.requests - requestsBefore)) {
        throw new IllegalStateException(
            String.format(
                Locale.ROOT,
                "member %s floods the fabric: it has sent %,d frames within a second",
                place.node(),
                framesSent - framesBefore));
      }
      Message message = nextFrame(content);
      framesSent++;
      for (int each : to) {
        host.sent(each, message);
        host.emit(
            PaxosFrame.of(
                Addressing.ofNode(place.group(), each),
                Addressing.ofNode(place.group(), place.node()),
                new Envelope(place.group(), place.node(), 0, message)));
      }
    }

    @Override
    public void save(byte[] record) {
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
      act(() -> host.readAnswered(read, nextSlot));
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
      check(() -> requireMember(leader));
      // Followers often name their leader with each message. A leader's call also redirects others.
      if (leader == followed && leader != id()) {
        return;
      }
      followed = leader;
      act(() -> host.leaderChanged(leader, new Ballot(0, leader)));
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
      if (isRunning && !isSyncing && !waiting.isEmpty()) {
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
