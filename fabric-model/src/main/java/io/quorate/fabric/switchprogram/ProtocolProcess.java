package io.quorate.fabric.switchprogram;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.program.LogDisk;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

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

  /** A higher send rate is reported as flooding. */
  private static final int FRAMES_A_SECOND_MAX = 100_000;

  private static final long SECOND_NS = 1_000_000_000;

  /** Large enough to avoid eviction, because clients are not notified of expired sessions here. */
  private static final int SESSIONS_MAX = 1 << 16;

  /** Length of the session id and sequence number that precede a client's packet. */
  private static final int REQUEST_BYTES = 2 * Long.BYTES;

  /**
   * A member's configuration.
   *
   * @param group the group id
   * @param node the member's node id
   * @param members the group's size
   * @param leader the initial destination of client requests
   * @param frameBytesMax maximum frame length for the protocol
   */
  public record Place(int group, int node, int members, int leader, int frameBytesMax) {}

  private final Place place;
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

  /**
   * @param protocols creates a protocol instance for each start
   * @param randoms creates a generator for each start
   */
  public ProtocolProcess(
      Place place,
      Supplier<? extends OrderingProtocol> protocols,
      LogDisk disk,
      LongSupplier clockNs,
      Supplier<? extends RandomGenerator> randoms,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers,
      HostSide delivery) {
    this.place = place;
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

  /** The protocol's instance since the last start. */
  public OrderingProtocol protocol() {
    return member.protocol;
  }

  /** What a protocol saved, given the bytes that were appended to its disk. */
  public static byte[] content(byte[] appended) {
    return SavedRecords.read(appended).records().getFirst();
  }

  /** The slot that this member decides next. */
  public long nextSlot() {
    return member.nextSlot;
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
      case Message.Client(Value value) ->
          member.protocol.receive(ProtocolNode.CLIENT, request(value));
      case Message.Accept accept ->
          member.protocol.receive(envelope.sender(), accept.value().bytes().clone());
      default -> counters.count(Reason.WRONG_PROGRAM);
    }
  }

  private static byte[] request(Value value) {
    return ByteBuffer.allocate(REQUEST_BYTES + value.bytes().length)
        .putLong(value.session())
        .putLong(value.sequence())
        .put(value.bytes())
        .array();
  }

  private static Value value(byte[] request) {
    if (request.length == 0) {
      return Value.NOOP;
    }
    if (request.length < REQUEST_BYTES) {
      throw new IllegalArgumentException(
          "the decided value is not a client's request: " + request.length + " bytes");
    }
    ByteBuffer in = ByteBuffer.wrap(request);
    long session = in.getLong();
    long sequence = in.getLong();
    byte[] packet = new byte[in.remaining()];
    in.get(packet);
    return Value.of(session, sequence, packet);
  }

  /** One incarnation of the member. */
  private final class Member implements ProtocolNode {
    private final OrderingProtocol protocol = protocols.get();
    private final RandomGenerator random = randoms.get();

    /** Deduplicates decided requests. */
    private final Execution execution = new Execution(SESSIONS_MAX, null);

    /** The oldest save that is not yet durable, and all actions after it. */
    private final ArrayDeque<Action> waiting = new ArrayDeque<>();

    private boolean isRunning;
    private boolean isOut;
    private boolean isSyncing;
    private long nextSlot;
    private int followed;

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
      requireMember(to);
      if (frame.length > frameBytesMax()) {
        throw new IllegalArgumentException(
            "a frame of %,d bytes; at most %,d".formatted(frame.length, frameBytesMax()));
      }
      Value content = Value.of(1, 1, frame.clone());
      act(() -> transmit(to, content));
    }

    private void requireMember(int node) {
      if (node < 1 || node > members()) {
        throw new IllegalArgumentException("no member " + node + "; there are 1 to " + members());
      }
    }

    private void transmit(int to, Value content) {
      if (clockNs.getAsLong() - secondNs >= SECOND_NS) {
        secondNs = clockNs.getAsLong();
        framesBefore = framesSent;
      } else if (framesSent - framesBefore >= FRAMES_A_SECOND_MAX) {
        throw new IllegalStateException(
            "member %d floods the fabric: it has sent %,d frames within a second"
                .formatted(place.node(), FRAMES_A_SECOND_MAX));
      }
      Message message = new Message.Accept(new Ballot(0, place.node()), framesSent++, content);
      host.sent(to, message);
      host.emit(
          PaxosFrame.of(
              Addressing.ofNode(place.group(), to),
              Addressing.ofNode(place.group(), place.node()),
              new Envelope(place.group(), place.node(), 0, message)));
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
      if (slot != nextSlot) {
        throw new IllegalStateException(
            "slot " + slot + " was decided, the next one is " + nextSlot);
      }
      nextSlot++;
      Value value = value(request);
      act(() -> deliver(new Effect.Deliver(slot, value, execution.execute(value), 0)));
    }

    /** As with Paxos, service hosts do not get a slot again after a restart. */
    private void deliver(Effect.Deliver decided) {
      boolean isNew = decided.slot() >= registers.get(Registers.Places.NEXT_SLOT);
      if (isNew) {
        registers.set(Registers.Places.NEXT_SLOT, decided.slot() + 1);
      }
      host.delivered(decided);
      delivery.delivered(decided, isNew);
    }

    @Override
    public void follow(int leader) {
      requireMember(leader);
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

    /** Starts a sync if one is needed. Call after each protocol callback. */
    private void sync() {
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
