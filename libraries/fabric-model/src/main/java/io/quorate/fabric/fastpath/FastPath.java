package io.quorate.fabric.fastpath;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.fabric.time.SpinPolicy;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Routine;
import io.quorate.paxos.Value;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets a program run ahead of one replica. While the gate is open, the program answers routine
 * frames by terms that the replica has given, and writes them into a journal. Before any other
 * event the gate is shut, and the replica repeats the journal. So the replica sees one order of
 * events, and has sent in it all that the program sent.
 *
 * <p>Say a follower's program votes for slot 7 while its process reads a PREPARE. Either the run
 * has entered the gate: then {@link #shut} waits for it, the replica repeats the vote, and the
 * PROMISE reports it. Or it has not: then the ACCEPT passes to the process, which refuses it.
 *
 * <p>Does no I/O; not thread-safe.
 */
public final class FastPath {

  /** A follower whose process has stopped casts at most so many votes. */
  static final int AHEAD_SLOTS_MAX = 64;

  /** A follower on the same machine votes sooner. For any other, the process sends the copies. */
  private static final long HOLD_NS = 25_000;

  /** How long the gate stays shut after requests have overlapped, so that they share frames. */
  private static final long REST_NS = 2_000_000;

  /** Carries out what the fast path decides. */
  public interface Driver {

    /** The time of the latest input. */
    long nowNs();

    /** Runs a switch program on a frame of the journal, as if that arrived now. */
    void repeat(int program, byte[] frame);

    /** Sends a frame that {@link #takes} has held back. */
    void send(byte[] frame);
  }

  private final Replica replica;
  private final Routine routine;
  private final LoadedProgram program;
  private final SharedMemory memory;
  private final Driver driver;
  private final boolean feedsHosts;

  /** Ticks that were slept through follow the journal, and must not make up an election timeout. */
  private final long sleepNsMax;

  /** Backs off from waiting for the first vote, whose follower may be distant or dead. */
  private final SpinPolicy holds = new SpinPolicy();

  /** A proposal's copies for the other followers, which the program sends as votes come back. */
  private final List<byte[]> held = new ArrayList<>();

  /** The entry that the replica is repeating. */
  private @Nullable JournalEntry repeating;

  private boolean isConfirmed;
  private boolean isOpen;
  private boolean areTermsStale = true;
  private boolean isUrgent;
  private boolean awaitsVote;
  private long holdEndNs;
  private long restEndNs;
  private long evictions;
  private long frames;
  private long framesAhead;

  /** {@code fabric} has the replica's service only. The gate is shut at first. */
  public FastPath(Fabric fabric, Replica replica, LoadedProgram program, Driver driver) {
    this.replica = replica;
    this.sleepNsMax = fabric.group().electionTicksMin() * fabric.group().tickNs() / 2;
    this.restEndNs = driver.nowNs();
    this.routine = new Routine(replica);
    this.program = program;
    this.memory = new SharedMemory(program.memory(), replica.config().limits().valueBytesMax());
    this.driver = driver;
    this.feedsHosts = fabric.service().delivery() == Service.Delivery.PACKETS;
  }

  /** Why the group of a fabric with one service has no fast path; empty if it may have one. */
  public static String obstacle(Fabric fabric) {
    if (fabric.group().durability() == Durability.DURABLE) {
      return "a durable member's vote waits for its disk";
    }
    int others = fabric.group().members().size() - 1;
    return others < 2 || others > SharedMemory.RECEIVERS_MAX
        ? "it is for groups of 3 to " + (SharedMemory.RECEIVERS_MAX + 1) + " members"
        : "";
  }

  // ---------------------------------------------------------------- before a step

  /** Call it before a switch program runs on a frame that came from the port with this VLAN tag. */
  public void beforeFrame(int switchProgram, int tag, byte[] frame) {
    if (switchProgram > Programs.ON_CONTROL || isSpareVote(frame)) {
      return;
    }
    shut();
    if (switchProgram != Programs.ON_CONTROL) {
      memory.putTag(switchProgram, tag);
    }
  }

  /** The last vote tends to arrive together with the next request, which needs the gate open. */
  private boolean isSpareVote(byte[] frame) {
    return isOpen
        && Ethernet.type(frame) == EtherType.LEARN.code()
        && PaxosFrame.read(frame) instanceof Decoded.Frame read
        && routine.isSpareVote(read.envelope());
  }

  /** Call it before any other event of the replica. */
  public void shut() {
    areTermsStale = true;
    if (isOpen) {
      takeGate();
      catchUp();
      held.forEach(driver::send);
      held.clear();
    }
  }

  private void takeGate() {
    while (isOpen && !program.moveGate(LoadedProgram.OPEN, LoadedProgram.SHUT)) {
      program.awaitRun();
    }
    isOpen = false;
  }

  /**
   * Has the replica repeat the journal.
   *
   * @throws IllegalStateException if it does not send what the program has sent; stop the member
   */
  public void catchUp() {
    for (byte[] bytes = program.nextEntry(); bytes != null; bytes = program.nextEntry()) {
      JournalEntry entry = new JournalEntry(bytes);
      repeating = entry;
      isConfirmed = held.removeIf(entry::hasSent);
      driver.repeat(entry.program(), entry.cause());
      repeating = null;
      if (!isConfirmed) {
        takeGate();
        throw new IllegalStateException(
            "the fast path and the replica differ on " + PaxosFrame.read(entry.cause()));
      }
      areTermsStale = true;
      framesAhead++;
      if (entry.program() == Programs.ON_CLIENT) {
        awaitsVote = program.savesTime() && holds.shouldSpin();
      }
      holdEndNs = driver.nowNs() + (awaitsVote ? HOLD_NS : 0);
    }
  }

  // ---------------------------------------------------------------- the replica's effects

  /** Call it with each frame that is emitted. If it returns true, do not send the frame. */
  public boolean takes(byte[] frame) {
    int type = Ethernet.type(frame);
    if (type != EtherType.ACCEPT.code() && type != EtherType.LEARN.code()) {
      return false;
    }
    frames++;
    JournalEntry entry = repeating;
    if (entry == null || !entry.hasMessageOf(frame)) {
      return false;
    }
    if (entry.hasSent(frame)) {
      isConfirmed = true;
      return true;
    }
    return type == EtherType.ACCEPT.code() && held.add(frame);
  }

  /** No run reads the sessions now: a leader that delivers has used up its terms. */
  public void delivered(Value value) {
    if (evictions != routine.evictions()) {
      forgetSessions();
    }
    if (value.session() != SessionId.OPERATOR) {
      memory.putSession(value.session(), routine.nextSequence(value.session()));
    }
  }

  /** Call it when the replica has installed a snapshot. */
  public void forgetSessions() {
    evictions = routine.evictions();
    memory.clearSessions();
  }

  // ---------------------------------------------------------------- after the steps

  /**
   * Follows the other events of a turn. It lets copies wait a moment for the program, and opens the
   * gate unless requests have overlapped lately. Returns the nanoseconds until it needs a turn.
   */
  public long tend(boolean isEnding) {
    catchUp();
    long nowNs = driver.nowNs();
    if (!held.isEmpty() && nowNs - holdEndNs < 0) {
      return holdEndNs - nowNs;
    }
    if (awaitsVote) {
      awaitsVote = false;
      holds.spun(held.isEmpty());
    }
    if (replica.isLeader() && replica.votedBelow() - replica.nextSlot() > 1) {
      restEndNs = nowNs + REST_NS;
    }
    if (isEnding || nowNs - restEndNs < 0) {
      shut();
    } else {
      renew();
    }
    return sleepNsMax;
  }

  /** Gives the program the replica's present terms, or leaves the gate shut if there are none. */
  public void renew() {
    if (!areTermsStale) {
      return;
    }
    shut();
    areTermsStale = false;
    Routine.Terms terms = routine.terms();
    if (terms != null) {
      isUrgent = feedsHosts || terms.leads() || terms.sendsMore();
      long endSlot = Math.min(terms.endSlot(), terms.fromSlot() + AHEAD_SLOTS_MAX);
      memory.putTerms(terms, endSlot, isUrgent);
      isOpen = program.moveGate(LoadedProgram.SHUT, LoadedProgram.OPEN);
    }
  }

  /** True while the replica repeats a proposal or a vote that the program has sent. */
  public boolean isRepeating() {
    return repeating != null && repeating.program() != Programs.ON_LEARN;
  }

  /** False if nobody waits for the replica to repeat an entry, so that several may gather. */
  public boolean isUrgent() {
    return isUrgent;
  }

  /** The member's ACCEPTs and LEARNs so far, one for each receiver. */
  public long frames() {
    return frames;
  }

  /** Those of them that the program has sent. */
  public long framesAhead() {
    return framesAhead;
  }
}
