package io.quorate.sim;

import io.quorate.fabric.Host;
import io.quorate.fabric.fastpath.Bytecode;
import io.quorate.fabric.fastpath.JournalEntry;
import io.quorate.fabric.fastpath.JournalEntry.Fate;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.fabric.fastpath.SharedRequests;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.hosts.log.Request;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution.Outcome;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import io.quorate.sim.bpf.InterpretedProgram;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's side of the fast path, for one start of a switch's process. The program and the
 * process take no time until they are disturbed. Then some runs are suspended after a random
 * instruction, runs change their processor, and kicks and the process are at times late.
 *
 * <p>Observers hear of a step when the program takes it, since the process may end before it has
 * repeated the step.
 */
final class SimulatedFastPath implements LoadedProgram, InterpretedProgram.Kernel {

  /** A 32nd of the kernel's, so that runs reach the ends of the tables. */
  private static final int MEMORY_BYTES = 1 << 19;

  private static final int DISTURBED_ONE_IN = 4;

  /** A run on a short value has fewer. */
  private static final int INSTRUCTIONS_MAX = 4_000;

  /** Above a round trip between neighbours, so that votes come back meanwhile. */
  private static final long DELAY_NS_MAX = 400_000;

  /** The room that the kernel adds to a frame: 256 bytes for the cache, and more as it grows. */
  private static final int PADDING_BYTES = 384;

  /** As if the process ran in a time namespace. */
  private static final long CLOCK_AHEAD_NS = 60_000_000_000L;

  /** The hosts' interfaces follow. */
  private static final int SWITCH_INTERFACE = 1;

  /** When the program and the process are disturbed, and by what chance. */
  record Disturbance(BooleanSupplier isOn, RandomGenerator random) {

    boolean strikes() {
      return isOn.getAsBoolean() && random.nextInt(DISTURBED_ONE_IN) == 0;
    }
  }

  private final SimulatedInstance instance;
  private final SimulatedProcess process;
  private final SwitchWatcher watcher;
  private final Disturbance disturbance;
  private final ByteBuffer memory;
  private final List<Host> hosts;
  private final ToLongFunction<Host> sockets;
  private final JournalEntry entry;
  private final SharedRequests requests;

  private @Nullable InterpretedProgram suspended;
  private int suspendedTag;
  private long resumeNs = Long.MAX_VALUE;
  private long kickNs = Long.MAX_VALUE;
  private int processor;

  /** The latest entry of which the observers have heard. */
  private long reported = -1;

  private long reportedRequest;

  /** {@code sockets} gives the socket of a host's present server. */
  SimulatedFastPath(
      SimulatedInstance instance,
      SimulatedProcess process,
      SimulatedInstance.Assignment assignment,
      ByteBuffer memory,
      ToLongFunction<Host> sockets) {
    this.instance = instance;
    this.process = process;
    this.watcher = assignment.watcher();
    this.disturbance = assignment.disturbance();
    this.memory = memory;
    this.hosts = assignment.setup().directory().serviceHosts();
    this.sockets = sockets;
    this.entry = new JournalEntry(this);
    this.requests = new SharedRequests(this);
    prepare();
  }

  static ByteBuffer newMemory() {
    return ByteBuffer.allocate(MEMORY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  }

  // ---------------------------------------------------------------- runs

  /** Takes a frame for a switch program, whose number serves as its tag. */
  void receive(int switchProgram, byte[] frame) {
    if (switchProgram == Programs.ON_REPLY) {
      if (suspendedTag == Programs.ON_REPLY) {
        finishRun(); // A server's send returns after the run, so its datagrams keep their order.
      }
      watch(frame);
    }
    run(switchProgram, frame);
  }

  /** The host's present server stands for the sender, which can only show more changes. */
  private void watch(byte[] frame) {
    int ip = Ipv4.at(frame);
    for (Host host : hosts) {
      if (ip >= 0 && host.ipv4() == Ipv4.source(frame, ip)) {
        var _ =
            InterpretedProgram.onHost(memory, this, sockets.applyAsLong(host), frame)
                .proceed(Integer.MAX_VALUE);
      }
    }
  }

  private void run(int tag, byte[] frame) {
    processor ^= disturbance.strikes() ? 1 : 0;
    InterpretedProgram run = InterpretedProgram.onPort(memory, this, processor, tag, frame);
    boolean suspends = suspended == null && disturbance.strikes();
    if (!run.proceed(
        suspends ? disturbance.random().nextInt(INSTRUCTIONS_MAX) : Integer.MAX_VALUE)) {
      suspended = run;
      suspendedTag = tag;
      resumeNs = later();
    }
    answerCall();
  }

  private void answerCall() {
    if (read(CALLS) != 0) {
      // The delay stands for one that the kernel's far longer journal would bridge.
      process.wakeAt(disturbance.strikes() && !entry.isCrowded() ? later() : nowNs());
    }
  }

  private long later() {
    return nowNs() + 1 + disturbance.random().nextLong(DELAY_NS_MAX);
  }

  /** A run ends even if its process does, and the next process takes over its requests. */
  void stop() {
    finishRun();
    reportRequests();
  }

  private void finishRun() {
    InterpretedProgram run = suspended;
    suspended = null;
    resumeNs = Long.MAX_VALUE;
    if (run != null) {
      var _ = run.proceed(Integer.MAX_VALUE);
      answerCall();
    }
  }

  /** Lets the runs go on that are due. */
  void advance() {
    if (nowNs() >= resumeNs || entry.isCrowded()) {
      finishRun();
    }
    if (nowNs() >= kickNs) {
      kickNs = Long.MAX_VALUE;
      byte[] kick = new byte[Ethernet.HEADER_BYTES];
      Ethernet.setType(kick, Bytecode.KICK_TYPE);
      run(-1, kick);
    }
  }

  /** When {@link #advance} has work; {@code Long.MAX_VALUE} for never. */
  long dueNs() {
    return Math.min(resumeNs, kickNs);
  }

  // ---------------------------------------------------------------- for the program

  private long nowNs() {
    return instance.nowNs();
  }

  @Override
  public long clockNs() {
    return clockAt(nowNs());
  }

  @Override
  public boolean send(int interfaceIndex, boolean isIngress, byte[] frame, int longestBytes) {
    if (!isIngress) {
      reportRequests();
      return instance.writeTo(
          hosts.get(interfaceIndex - SWITCH_INTERFACE - 1),
          frame,
          SocketBuffer.allocatedBytes(PADDING_BYTES + longestBytes));
    }
    if (entry.next() > reported && EtherType.of(Ethernet.type(frame)) != null) {
      reported = entry.next();
      report(frame);
    }
    process.inject(frame);
    return true;
  }

  private void reportRequests() {
    long last = requests.last();
    for (long number = Math.max(reportedRequest, last - requests.half()) + 1;
        number <= last;
        number++) {
      if (requests.slot(number) >= 0) {
        byte[] packet = requests.packet(number);
        Value value = Value.of(Request.of(0, number, packet).socket(), 0, packet);
        watcher.deliveredAhead(
            instance,
            new Effect.Deliver(requests.slot(number), 0, true, value, Outcome.EXECUTED, 0));
      }
    }
    reportedRequest = last;
  }

  /** Takes the first message that the program sends for an entry. */
  private void report(byte[] frame) {
    var _ = entry.turnTo(reported);
    Message sent = decoded(frame).message();
    if (sent instanceof Message.Client client) {
      watcher.submitted(instance, client.value());
    } else if (entry.fate() == Fate.PROPOSED || entry.fate() == Fate.VOTED) {
      Envelope cause = decoded(entry.frame());
      watcher.received(instance, cause.sender(), cause.message());
      boolean isToAll = entry.fate() == Fate.PROPOSED;
      watcher.sent(instance, isToAll ? 0 : Addressing.nodeOf(Ethernet.destination(frame)), sent);
    }
  }

  private static Envelope decoded(byte[] frame) {
    return switch (PaxosFrame.read(frame)) {
      case Decoded.Frame read -> read.envelope();
      case Decoded.Malformed wrong -> throw new IllegalStateException("on the fast path: " + wrong);
    };
  }

  // ---------------------------------------------------------------- for the process

  @Override
  public ByteBuffer memory() {
    return memory;
  }

  @Override
  public long read(int offset) {
    return memory.getLong(offset);
  }

  @Override
  public void write(int offset, long value) {
    memory.putLong(offset, value);
  }

  @Override
  public boolean moveGate(long from, long to) {
    boolean moves = read(GATE) == from;
    if (moves) {
      write(GATE, to);
    }
    return moves;
  }

  @Override
  public void awaitRun() {
    Objects.requireNonNull(suspended, "the gate is in use without a run");
    finishRun();
  }

  @Override
  public long clockAt(long processNs) {
    return processNs + CLOCK_AHEAD_NS;
  }

  @Override
  public void kick() {
    kickNs = Math.min(kickNs, disturbance.strikes() && !entry.isCrowded() ? later() : nowNs());
  }

  @Override
  public int switchInterface() {
    return SWITCH_INTERFACE;
  }

  @Override
  public int interfaceTo(Host host) {
    return SWITCH_INTERFACE + 1 + hosts.indexOf(host);
  }
}
