package io.quorate.fabric.fastpath;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fastpath.JournalEntry.Fate;
import io.quorate.fabric.fastpath.SharedMemory.Template;
import io.quorate.fabric.fastpath.SharedMemory.Word;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.RecentPackets;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.votes.ReplyVotes;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets a program run ahead of one service's process. While the gate is open, the program carries
 * out routine frames by terms that the process has given, and notes that in a journal. Before any
 * other event the process holds the gate, and repeats the journal. So the replica, the feeds and
 * the polls see one order of events, and have sent in it all that the program sent. At the end of
 * its turn the process writes new terms, and the program goes on with the frames that have waited.
 *
 * <p>Say a follower's program votes for slot 7 while its process reads a PREPARE. Either the run
 * has entered the gate: then {@link #hold} waits for it, the replica repeats the vote, and the
 * PROMISE reports it. Or it has not: then the ACCEPT waits for terms that no longer allow a vote.
 *
 * <p>Does no I/O; not thread-safe.
 */
public final class FastPath {

  /** The process takes the journal this often while nobody waits for it. */
  private static final long BULK_NS = 2_000_000;

  /** After so long without a frame, the process sleeps until the program calls. */
  private static final long IDLE_NS = 100_000_000;

  /** Carries out what the fast path decides. */
  public interface Driver {

    /** The time of the latest input. */
    long nowNs();

    /** Runs a switch program on a frame that came with no tag, or that the program has taken. */
    void run(int program, byte[] frame);

    /** Handles a frame that came with this tag, which is -1 if there was none. */
    void read(int tag, byte[] frame);

    /** True while the edge sends requests to another address than the leader's. */
    boolean isDetour();
  }

  /**
   * What the program runs ahead of.
   *
   * @param fabric with this service only
   * @param replica null if the switch is no member
   * @param hosts null for a state machine
   */
  public record Parts(
      Fabric fabric,
      int valueBytesMax,
      @Nullable Replica replica,
      @Nullable ServiceHosts hosts,
      IntFunction<@Nullable RecentPackets> recentPackets,
      Registers registers) {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Left(int tag, byte[] frame) {}

  private final Parts parts;
  private final LoadedProgram program;
  private final SharedMemory memory;
  private final JournalEntry entry;
  private final Driver driver;
  private final SessionCache sessions;
  private final @Nullable PaxosTerms paxos;
  private final @Nullable EdgeTerms edge;
  private final @Nullable HostTerms hosts;
  private final long bulkNs;
  private final long firstTaken;
  private final long firstLost;
  private final ArrayDeque<Left> left = new ArrayDeque<>();

  private long gate = LoadedProgram.SHUT;

  /** The index of the journal's first entry that the process has not taken. */
  private long taken;

  private Fate repeating = Fate.LEFT;
  private boolean isConfirmed;
  private long activeNs;
  private long requests;
  private long ordered;
  private long answered;
  private long fed;

  /** Takes over what the program has done for a former process. The gate is shut at first. */
  public FastPath(Parts parts, LoadedProgram program, Driver driver) {
    this.parts = parts;
    this.program = program;
    this.driver = driver;
    this.memory = new SharedMemory(program);
    this.entry = new JournalEntry(program);
    PaxosGroup group = parts.fabric().group();
    this.bulkNs = Math.min(BULK_NS, group.electionTicksMin() * group.tickNs() / 2);
    this.activeNs = driver.nowNs() - IDLE_NS;
    ServiceHosts side = parts.hosts();
    assert side == null || !side.site().isStepped : "only the process can number steps";
    OrderedPackets packets = side == null ? null : side.packets();
    this.hosts =
        side == null || packets == null ? null : new HostTerms(side, packets, memory, program);
    inherit();
    this.sessions = new SessionCache(memory);
    this.edge =
        side == null
            ? null
            : new EdgeTerms(side.site(), side.votes(), parts.recentPackets(), memory);
    Replica replica = parts.replica();
    this.paxos =
        replica == null || group.durability() == Durability.DURABLE
            ? null
            : new PaxosTerms(replica, memory, sessions, side != null, driver.nowNs());
    begin();
    this.firstTaken = taken;
    this.firstLost = memory.get(Word.LOST);
  }

  // ---------------------------------------------------------------- the start

  /** A process that has died may have left requests, replies and answers that no file has. */
  private void inherit() {
    seize(LoadedProgram.SHUT);
    ServiceHosts side = parts.hosts();
    if (memory.get(Word.GENERATION) == 0) {
      writeOff(parts.registers(), side);
    } else if (side != null && Registers.isProgramAhead(parts.registers())) {
      side.votes().mark.inherit(memory.get(Word.ANSWERED_BELOW));
      if (hosts != null) {
        Registers.serveBelow(parts.registers(), hosts.inheritRequests());
        repeatReplies(memory.get(Word.TAIL), entry.next());
        hosts.settleHosts();
      }
    }
  }

  /** For a process that cannot read what a program has done for its predecessor. */
  public static void writeOff(Registers registers, @Nullable ServiceHosts hosts) {
    if (hosts != null && Registers.isProgramAhead(registers)) {
      hosts.distrust();
    }
    Registers.setProgramAhead(registers, false);
  }

  private void begin() {
    Fabric fabric = parts.fabric();
    int group = fabric.group().id();
    memory.put(Word.DUTIES, 0);
    memory.put(Word.CALLS_AT_DECISION, 0);
    memory.put(Word.SWITCH_INTERFACE, program.switchInterface());
    memory.put(Word.GROUP, Short.toUnsignedLong(SharedMemory.bigEndian(group)));
    memory.put(Word.VALUE_MAX, parts.valueBytesMax());
    Value empty = Value.of(0, 0, new byte[0]);
    memory.putTemplate(
        Template.CLIENT,
        PaxosFrame.of(
            Addressing.ofLeader(group),
            fabric.service().mac(),
            new Envelope(group, 0, 0, new Message.Client(empty))));
    memory.putTemplate(Template.VOTE, new Envelope(group, 0, 0, new Message.Reply(empty)));
    for (int tag = 0; tag < SharedMemory.TAGS; tag++) {
      memory.putProgram(tag, 0);
    }
    if (hosts != null) {
      hosts.begin();
    }
    Registers.setProgramAhead(parts.registers(), false);
    for (taken = entry.next(); entry.turnTo(taken); ) {
      taken++; // These frames came while no process ran, and their tags may mean something else.
    }
    memory.publish(Word.NEXT, taken);
    memory.publish(Word.TAIL, taken);
  }

  // ---------------------------------------------------------------- before a step

  /** Call it before a switch program runs on a frame that came with this VLAN tag; 0 for none. */
  public void beforeFrame(int switchProgram, int tag, byte[] frame) {
    hold();
    if (tag > 0) {
      memory.putProgram(tag, switchProgram);
    }
    if (switchProgram == Programs.INGRESS && Ethernet.type(frame) == EtherType.REFUSAL.code()) {
      sessions.clear(); // The edge may begin a session anew.
    }
  }

  /**
   * Call it before any other event. It keeps the gate until {@link #release}.
   *
   * @throws IllegalStateException if the program has done what the process would not; stop it
   */
  public void hold() {
    if (gate != LoadedProgram.OPEN) {
      return;
    }
    catchUp(); // The program goes on meanwhile.
    seize(LoadedProgram.HELD);
    catchUp();
    if (paxos != null) {
      paxos.check();
    }
    if (hosts != null) {
      hosts.settle();
    }
  }

  private void seize(long state) {
    program.seizeGate(state);
    gate = state;
  }

  private void catchUp() {
    long from = taken;
    for (long end = entry.next(); taken < end; taken++) {
      var _ = entry.turnTo(taken);
      repeat(entry.fate());
    }
    if (hosts != null && taken > from) {
      hosts.flush();
      repeatReplies(from, taken);
    }
  }

  private void repeatReplies(long from, long end) {
    for (long index = from; index < end; index++) {
      if (entry.turnTo(index) && entry.fate() == Fate.REPLIED) {
        Objects.requireNonNull(hosts).repeatReply(entry);
      }
    }
  }

  private void repeat(Fate fate) {
    repeating = fate;
    switch (fate) {
      case LEFT -> left.add(new Left(entry.tag(), entry.frame()));
      case DROPPED, REPLIED -> {}
      case STAMPED -> driver.run(Programs.STAMPED, entry.frame());
      case PROPOSED -> confirm(Programs.PROPOSED);
      case VOTED -> confirm(Programs.ON_ACCEPT);
      case LEARNED -> driver.run(Programs.ON_LEARN, entry.frame());
      case COUNTED, ANSWERED -> count(fate == Fate.ANSWERED);
    }
    repeating = Fate.LEFT;
    ordered += fate == Fate.PROPOSED ? 1 : 0;
    fed += fate == Fate.REPLIED ? 1 : 0;
    activeNs = fate == Fate.LEFT || fate == Fate.DROPPED ? activeNs : driver.nowNs();
  }

  private void confirm(int switchProgram) {
    isConfirmed = false;
    driver.run(switchProgram, entry.frame());
    if (!isConfirmed) {
      seize(LoadedProgram.SHUT);
      throw new IllegalStateException(
          "the fast path and the replica differ on " + PaxosFrame.read(entry.frame()));
    }
  }

  private void count(boolean hasAnswered) {
    ReplyVotes votes = Objects.requireNonNull(edge).votes;
    byte[] frame = entry.frame();
    votes.repeat(hasAnswered, () -> driver.run(Programs.CONSOLIDATE, frame));
    answered += hasAnswered ? 1 : 0;
  }

  /** Holds the gate, and has the driver handle the frames that the program has left. */
  public void readJournal() {
    memory.publish(Word.CALLS, 0);
    hold();
    if (readsAll()) {
      for (; entry.turnTo(taken); taken++) {
        left.add(new Left(entry.tag(), entry.frame()));
      }
      memory.publish(Word.NEXT, taken);
    }
    for (Left each = left.poll(); each != null; each = left.poll()) {
      if (each.tag() == JournalEntry.OWN_NOTE) {
        driver.run(Programs.CONSOLIDATE, each.frame());
      } else if (each.tag() != JournalEntry.KICK) {
        driver.read(each.tag() < SharedMemory.TAGS ? each.tag() : -1, each.frame());
      }
    }
  }

  /** A process that uses the values must run anyway, and is quicker than a kick. */
  private boolean readsAll() {
    return gate == LoadedProgram.SHUT || edge == null;
  }

  // ---------------------------------------------------------------- the process's effects

  /** Call it with each frame that is emitted. If it returns true, do not send the frame. */
  public boolean hasSent(byte[] frame) {
    EtherType type = repeating == Fate.PROPOSED ? EtherType.ACCEPT : EtherType.LEARN;
    boolean hasSent =
        (repeating == Fate.PROPOSED || repeating == Fate.VOTED)
            && Ethernet.type(frame) == type.code()
            && entry.hasSent(frame);
    isConfirmed |= hasSent;
    return hasSent;
  }

  public void submitted(Value value) {
    if (edge != null && repeating != Fate.STAMPED) {
      sessions.putStamp(value.session(), value.sequence() + 1);
      edge.stamped(SessionId.ipv4(value.session()));
    }
  }

  public void delivered(Effect.Deliver delivery) {
    Replica replica = Objects.requireNonNull(parts.replica());
    requests += replica.isLeader() && !delivery.value().isNoop() ? 1 : 0;
    if (paxos != null) {
      paxos.delivered(delivery);
    }
  }

  /** Call it when the replica has installed a snapshot. */
  public void installed() {
    if (paxos != null) {
      paxos.installed();
    }
  }

  // ---------------------------------------------------------------- after the steps

  /** Call it after a turn's other events, and before the hosts are fed. */
  public void offer(boolean isEnding) {
    if (paxos != null && edge != null && paxos.routine.hasWaitingRequests()) {
      driver.run(Programs.WAITING, new byte[Ethernet.HEADER_BYTES]); // They would hold up the rest.
    }
    if (hosts != null) {
      hosts.offer(Objects.requireNonNull(edge), !isEnding);
    }
  }

  /**
   * Ends a turn whose frames have left: writes the terms, and opens the gate if there are any.
   * Returns the nanoseconds until the next turn.
   */
  public long release(boolean isEnding) {
    assert left.isEmpty() : "the program would overtake a frame that it has left";
    long nowNs = driver.nowNs();
    ServiceHosts side = parts.hosts();
    int duties = paxos == null ? 0 : paxos.write(nowNs, side != null && side.isBacklogFull());
    Replica replica = parts.replica();
    if (hosts != null && hosts.write(Objects.requireNonNull(replica).nextSlot(), duties != 0)) {
      duties |= SharedMemory.DELIVERS;
    }
    duties |= edge == null ? 0 : edge.write(driver.isDetour());
    boolean opens = !isEnding && (duties != 0 || edge != null);
    boolean isIdle = nowNs - activeNs >= IDLE_NS;
    memory.put(Word.DUTIES, duties);
    memory.put(Word.IS_URGENT, isIdle || (paxos != null && paxos.isUrgent()));
    memory.publish(Word.TAIL, taken);
    Registers.setProgramAhead(parts.registers(), opens && edge != null);
    long next = opens ? LoadedProgram.OPEN : LoadedProgram.SHUT;
    var _ = program.moveGate(gate, next);
    gate = next;
    boolean hasWaited = entry.turnTo(entry.next());
    if (!readsAll() && (hasWaited || (hosts != null && hosts.needsRun()))) {
      program.kick();
    }
    return hasWaited && readsAll() ? 0 : isIdle || !opens ? Long.MAX_VALUE : bulkNs;
  }

  /** What the program has done with the frame that is being handled. */
  public Fate repeating() {
    return repeating;
  }

  public FastPathCounts counts() {
    return new FastPathCounts(
        requests,
        ordered,
        answered,
        fed,
        hosts == null ? 0 : hosts.dueRequests(),
        taken - firstTaken,
        memory.get(Word.LOST) - firstLost);
  }
}
