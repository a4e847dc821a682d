package io.quorate.sim;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.wire.Decoded;
import io.quorate.sim.bpf.InterpretedProgram;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's side of the fast path, for one start of a member. The program and the process take
 * no time until they are disturbed. Then some runs are suspended after a random instruction, some
 * frames have no room to grow, and the process is at times late for its journal.
 *
 * <p>Observers hear of a step when the program takes it, since the member may crash before its
 * replica has repeated it.
 */
final class SimulatedFastPath {

  private static final int DISTURBED_ONE_IN = 4;

  /** A run on a short value has fewer. */
  private static final int INSTRUCTIONS_MAX = 2_000;

  /** Above a round trip between neighbours, so that votes come back meanwhile. */
  private static final long DELAY_NS_MAX = 400_000;

  /**
   * When the program and the process are disturbed, and by what chance.
   *
   * @param holdsCopies false in a run that measures, where no copy of a proposal waits for a vote
   */
  record Disturbance(BooleanSupplier holdsCopies, BooleanSupplier isOn, RandomGenerator random) {
    boolean strikes() {
      return isOn.getAsBoolean() && random.nextInt(DISTURBED_ONE_IN) == 0;
    }
  }

  /** A frame for a switch program, whose number serves as its tag. */
  private record Arrival(int program, Frame frame, InterpretedProgram.Run run) {}

  private final SimulatedInstance instance;
  private final SimulatedProcess process;
  private final SwitchWatcher watcher;
  private final Disturbance disturbance;
  private final InterpretedProgram program;

  /** Frames that the program has passed, and the process has yet to read. */
  private final ArrayDeque<Arrival> passed = new ArrayDeque<>();

  private @Nullable Arrival suspended;
  private long resumeNs;
  private long processNs;

  SimulatedFastPath(
      SimulatedInstance instance,
      SimulatedProcess process,
      SwitchWatcher watcher,
      Disturbance disturbance) {
    this.instance = instance;
    this.process = process;
    this.watcher = watcher;
    this.disturbance = disturbance;
    this.program = new InterpretedProgram(this::resume, disturbance.holdsCopies().getAsBoolean());
    instance.logic().runBehind(program);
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
    if (run.hasJournaled() && !hadJournaled) {
      if (arrival.program() != Programs.ON_LEARN) {
        report(arrival);
        processNs = disturbance.strikes() ? later() : processNs;
      }
      process.wakeAt(processNs);
    }
    if (hasEnded && run.sends()) {
      process.inject(run.frame());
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

  private void readPassed() {
    for (Arrival next = passed.poll(); next != null; next = passed.poll()) {
      var _ = process.read(next.program(), next.frame());
    }
  }

  /** Lets a suspended run go on if that is due, and the process read what the program passed. */
  void advance() {
    if (suspended != null && instance.nowNs() >= resumeNs) {
      resume();
    }
    readPassed();
  }

  /** When {@link #advance} has work; {@code Long.MAX_VALUE} for never. */
  long dueNs() {
    return !passed.isEmpty() ? instance.nowNs() : suspended == null ? Long.MAX_VALUE : resumeNs;
  }
}
