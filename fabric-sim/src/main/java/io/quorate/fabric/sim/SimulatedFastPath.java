package io.quorate.fabric.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.bpf.InterpretedProgram;
import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Drives the {@link FastPath} of one start of a member. The program and the process take no time
 * until they are disturbed. Then some runs are suspended after a random instruction, some frames
 * have no room to grow, and the process is at times late for its journal.
 *
 * <p>Observers hear of a step when the program takes it, since the member may crash before its
 * replica has repeated it.
 */
final class SimulatedFastPath implements FastPath.Driver {

  private static final int DISTURBED_ONE_IN = 4;

  /** A run on a short value has fewer. */
  private static final int INSTRUCTIONS_MAX = 2_000;

  /** Above a round trip between neighbours, so that votes come back meanwhile. */
  private static final long DELAY_NS_MAX = 400_000;

  /** When the program and the process are disturbed, and by what chance. */
  record Disturbance(BooleanSupplier isOn, RandomGenerator random) {
    boolean strikes() {
      return isOn.getAsBoolean() && random.nextInt(DISTURBED_ONE_IN) == 0;
    }
  }

  /** A frame for a switch program, whose number serves as its tag. */
  private record Arrival(int program, Frame frame, InterpretedProgram.Run run) {}

  final FastPath logic;

  private final SimulatedInstance instance;
  private final SwitchNode at;
  private final SwitchWatcher watcher;
  private final Disturbance disturbance;
  private final InterpretedProgram program = new InterpretedProgram(this::resume);

  /** Frames that the program has passed, and the process has yet to read. */
  private final ArrayDeque<Arrival> passed = new ArrayDeque<>();

  private @Nullable Arrival suspended;
  private long resumeNs;
  private long processNs;
  private boolean isRepeating;

  SimulatedFastPath(
      Fabric fabric,
      SimulatedInstance instance,
      SwitchNode at,
      SwitchWatcher watcher,
      Disturbance disturbance) {
    this.instance = instance;
    this.at = at;
    this.watcher = watcher;
    this.disturbance = disturbance;
    this.logic = new FastPath(fabric, Objects.requireNonNull(instance.replica()), program, this);
  }

  /** Takes a frame for the member. */
  void receive(int switchProgram, Frame frame) {
    byte[] tagged = VlanTag.tagged(frame.bytes(), switchProgram);
    int bytesMax = disturbance.strikes() ? tagged.length : Integer.MAX_VALUE;
    Arrival arrival = new Arrival(switchProgram, frame, program.begin(tagged, bytesMax));
    boolean suspends = suspended == null && disturbance.strikes();
    int steps = suspends ? disturbance.random().nextInt(INSTRUCTIONS_MAX) : Integer.MAX_VALUE;
    if (!proceed(arrival, steps)) {
      suspended = new Arrival(switchProgram, new Frame(frame.bytes().clone()), arrival.run());
      resumeNs = later();
    }
    readPassed();
  }

  private long later() {
    return instance.nowNs() + 1 + disturbance.random().nextLong(DELAY_NS_MAX);
  }

  private void resume() {
    Arrival arrival = Objects.requireNonNull(suspended, "the gate is neither open nor in use");
    suspended = null;
    var _ = proceed(arrival, Integer.MAX_VALUE);
  }

  /** True if the run has ended. */
  private boolean proceed(Arrival arrival, int instructions) {
    InterpretedProgram.Run run = arrival.run();
    boolean hadJournaled = run.hasJournaled();
    boolean hasEnded = run.proceed(instructions);
    if (run.hasJournaled() && !hadJournaled && arrival.program() != Programs.ON_LEARN) {
      report(arrival);
      processNs = disturbance.strikes() ? later() : processNs;
    }
    if (hasEnded && run.sends()) {
      send(run.frame());
    } else if (hasEnded) {
      passed.add(arrival);
    }
    return hasEnded;
  }

  private void report(Arrival taken) {
    Envelope cause = read(taken.frame().bytes());
    byte[] answer = taken.run().frame();
    boolean isProposal = taken.program() == Programs.ON_CLIENT;
    int to = isProposal ? 0 : Addressing.nodeOf(Ethernet.destination(answer));
    watcher.received(instance, cause.sender(), cause.message());
    watcher.sent(instance, to, read(answer).message());
  }

  private static Envelope read(byte[] frame) {
    return switch (PaxosFrame.read(frame)) {
      case Decoded.Frame read -> read.envelope();
      case Decoded.Malformed wrong -> throw new IllegalStateException("on the fast path: " + wrong);
    };
  }

  /** True if observers have heard of this message of the replica's present step already. */
  boolean hasReported(Message message) {
    return isRepeating
        && (message instanceof Message.Client
            || message instanceof Message.Accept
            || message instanceof Message.Learn);
  }

  private void readPassed() {
    for (Arrival next = passed.poll(); next != null; next = passed.poll()) {
      logic.beforeFrame(next.program(), next.program(), next.frame().bytes());
      var _ = instance.programs().run(next.program(), next.frame());
    }
  }

  /** Does what is due, and returns the time of what is left; {@code Long.MAX_VALUE} for nothing. */
  long pump() {
    long nowNs = instance.nowNs();
    if (suspended != null && nowNs >= resumeNs) {
      resume();
    }
    readPassed();
    if (nowNs >= processNs) {
      logic.catchUp();
      if (logic.isHolding() && disturbance.strikes()) {
        processNs = later();
      } else {
        logic.renew();
      }
    }
    long runNs = suspended == null ? Long.MAX_VALUE : resumeNs;
    return !passed.isEmpty() ? nowNs : nowNs < processNs ? Math.min(runNs, processNs) : runNs;
  }

  @Override
  public void repeat(int switchProgram, byte[] frame) {
    isRepeating = switchProgram != Programs.ON_LEARN;
    var _ = instance.programs().run(switchProgram, new Frame(frame));
    isRepeating = false;
  }

  @Override
  public void send(byte[] frame) {
    at.emit(frame);
  }
}
