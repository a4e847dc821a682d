package io.quorate.sim;

import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchcontrol.Coalescer;
import io.quorate.fabric.switchcontrol.PaxosPort;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchcontrol.SwitchTurn;
import io.quorate.fabric.switchprogram.Classifier;
import io.quorate.fabric.time.EventTarget;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The process behind a simulated switch's Paxos port. It gives a {@link SwitchTurn} frames, events
 * and virtual time, and carries out the effects. A turn takes no time, and ends after each event.
 * If the fabric gives members a cost, their messages spend it in a {@link MemberInput} and a {@link
 * MemberOutput}.
 */
final class SimulatedProcess implements SwitchTurn.Driver {

  /** Nobody in a simulation guesses, so any key will do. */
  private static final GroupKey KEY =
      GroupKey.of("simulated fabric".getBytes(StandardCharsets.US_ASCII));

  final PaxosPort port;

  /** In service order. */
  final List<SimulatedInstance> instances = new ArrayList<>();

  final Cpu cpu;
  final MemberInput input;

  private final MemberOutput output;
  private final boolean takesTime;

  private final Simulator simulator;
  private final SwitchNode at;
  private final Classifier classifier;
  private final SwitchTurn turn;
  private final EventTarget onTimer = this::timerFired;

  /** Frames that enter the pipeline when the present one has left it. */
  private final ArrayDeque<byte[]> leaving = new ArrayDeque<>();

  /** When the process takes its next turn. */
  private long turnNs = Long.MAX_VALUE;

  /** The earliest timer that is set. */
  private long timerNs = Long.MAX_VALUE;

  /** True during an event or a turn, which further events join. */
  private boolean isBusy;

  SimulatedProcess(
      Simulator simulator,
      SwitchNode at,
      Fabric fabric,
      ProcessOptions options,
      ControlPlane plane,
      List<SimulatedInstance.Assignment> assignments) {
    this.simulator = simulator;
    this.at = at;
    this.classifier = new Classifier(fabric);
    this.port =
        new PaxosPort(
            fabric,
            options.sharesFrames(),
            options.hasKey() ? KEY : null,
            (frame, length) ->
                inject(length == frame.length ? frame : Arrays.copyOf(frame, length)));
    this.turn = new SwitchTurn(fabric, port, this);
    long executeNs = fabric.costs().executeNs();
    this.cpu = new Cpu(simulator, Costs.ofMember(fabric, at.description()));
    this.takesTime = executeNs > 0 || !cpu.cost.equals(Costs.PerMessage.FREE);
    this.input = new MemberInput(simulator, at, cpu, this::served);
    this.output = new MemberOutput(simulator, cpu, executeNs, this::instanceOf, this::left);
    for (SimulatedInstance.Assignment each : assignments) {
      instances.add(new SimulatedInstance(simulator, at, this, plane, each));
      turn.put(each.serviceIndex(), instances.getLast().logic());
    }
  }

  /** Takes a frame from the pipeline. One for a member meets its faults and its queue first. */
  Verdict receive(int program, Frame frame, int inPort) {
    if (program == Programs.PROXY_ARP) {
      return read(program, frame);
    }
    SimulatedInstance instance = instanceOf(frame.bytes());
    if (!instance.inbox.admits(inPort, frame.bytes())) {
      return Verdict.STOP;
    }
    if (program <= Programs.ON_CONTROL) {
      if (takesTime) {
        input.add(program, frame);
        return Verdict.STOP;
      }
      cpu.received += Coalescer.messagesIn(frame.bytes());
    }
    return take(instance, program, frame);
  }

  private void served(Frame message, int program) {
    var _ = take(instanceOf(message.bytes()), program, message);
    settle();
  }

  private void left(byte[] frame) {
    at.enter(frame);
    settle();
  }

  private SimulatedInstance instanceOf(byte[] frame) {
    return instances.get(classifier.serviceIndexOf(frame));
  }

  /** The process has ended. Returns how many received messages are lost with it. */
  int clear() {
    cpu.clear();
    output.clear();
    return input.clear();
  }

  private Verdict take(SimulatedInstance instance, int program, Frame frame) {
    SimulatedFastPath fastPath = instance.fastPath();
    if (fastPath == null || !instance.passesFastPath(program)) {
      return read(program, frame);
    }
    fastPath.receive(program, frame.bytes());
    return Verdict.STOP;
  }

  /** A frame that goes on after it has waited in the journal enters the tables anew. */
  void runBehind(int serviceIndex, SimulatedFastPath fastPath) {
    turn.runBehind(
        serviceIndex,
        fastPath,
        (program, frame) -> turn.receive(program, program, frame, this::inject));
    wakeAt(simulator.nowNs());
  }

  /** The process reads a frame, whose program's number serves as its tag. */
  Verdict read(int program, Frame frame) {
    wakeAt(simulator.nowNs());
    int version = frame.version();
    turn.receive(program, program, frame.share(), frame::replace);
    return frame.version() == version ? Verdict.STOP : Verdict.GO_ON;
  }

  /** Handles an event other than a frame. A process that does not run takes no turn for it. */
  void act(Runnable event) {
    boolean wasBusy = isBusy;
    isBusy = true;
    if (at.isRunning() && !wasBusy) {
      turn.run(event);
    } else {
      event.run();
    }
    isBusy = wasBusy;
    wakeAt(simulator.nowNs());
    settle();
  }

  /** The next turn is no later than this. */
  void wakeAt(long timeNs) {
    turnNs = Math.min(turnNs, timeNs);
  }

  /** Queues a frame for the Paxos port of the pipeline. */
  void inject(byte[] frame) {
    leaving.add(frame);
  }

  /** Takes turns and sends their frames until nothing is due, and sets the timer. */
  void settle() {
    if (isBusy) {
      return;
    }
    isBusy = true;
    long nowNs = simulator.nowNs();
    do {
      if (at.isRunning()) {
        takeTurnIfDue(nowNs);
      } else {
        port.flush();
      }
      repoint();
      for (byte[] frame = leaving.poll(); frame != null; frame = leaving.poll()) {
        if (!output.holdsBack(frame)) {
          at.enter(frame);
          repoint();
        }
      }
      output.executed(instances);
    } while (at.isRunning() && dueNs() <= nowNs);
    for (int i = 0; i < instances.size(); i++) {
      instances.get(i).drained();
    }
    isBusy = false;
    if (at.isRunning() && dueNs() < timerNs) {
      timerNs = dueNs();
      simulator.at(timerNs, onTimer, timerNs, null);
    }
  }

  private void takeTurnIfDue(long nowNs) {
    for (int i = 0; i < instances.size(); i++) {
      SimulatedFastPath fastPath = instances.get(i).fastPath();
      if (fastPath != null) {
        fastPath.advance();
      }
    }
    if (turnNs <= nowNs) {
      turnNs = Long.MAX_VALUE;
      repoint();
      wakeAt(Math.max(turn.finish(false), nowNs + 1));
    }
  }

  private long dueNs() {
    long dueNs = turnNs;
    for (int i = 0; i < instances.size(); i++) {
      SimulatedFastPath fastPath = instances.get(i).fastPath();
      dueNs = fastPath == null ? dueNs : Math.min(dueNs, fastPath.dueNs());
    }
    return dueNs;
  }

  private void timerFired(long dueNs, @Nullable Object payload) {
    if (dueNs == timerNs) {
      timerNs = Long.MAX_VALUE;
      settle();
    }
  }

  private void repoint() {
    for (int i = 0; i < instances.size(); i++) {
      instances.get(i).repoint();
    }
  }

  @Override
  public long readClock() {
    return simulator.nowNs();
  }

  @Override
  public void diskChanged(int serviceIndex, SwitchInstance.DiskChange change) {
    Objects.requireNonNull(instances.get(serviceIndex).member()).diskChanged(change);
  }

  @Override
  public void flushed() {}
}
