package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.port.SpinPolicy;
import io.quorate.ovs.xdp.KernelProgram;
import io.quorate.paxos.Replica;
import java.util.Objects;

/** Drives the {@link FastPath} of a live member. For the loop's thread only. */
final class LiveFastPath implements FastPath.Driver, PortLoop.Source {

  /** A follower on the same machine votes sooner. For any other, the process sends the copies. */
  private static final long HOLD_NS = 25_000;

  /** How long the gate stays shut after requests have overlapped, so that they share frames. */
  private static final long REST_NS = 2_000_000;

  /** About a dozen entries gather before a busy loop repeats those that are not urgent. */
  private static final int GATHERED_BYTES = 2_048;

  private final FastPath logic;
  private final KernelProgram program;
  private final LiveInstance instance;
  private final PaxosPort port;
  private final Replica replica;

  /** Ticks that were slept through follow the journal, and must not make up an election timeout. */
  private final long sleepNsMax;

  /** Backs off from waiting for the first vote, whose follower may be distant or dead. */
  private final SpinPolicy holds = new SpinPolicy();

  private boolean awaitsVote;
  private long holdEndNs;
  private long restEndNs = System.nanoTime();

  LiveFastPath(KernelProgram program, LiveInstance instance, PaxosPort port) {
    this.program = program;
    this.instance = instance;
    this.port = port;
    Fabric fabric = instance.position().serviceFabric();
    this.sleepNsMax = fabric.group().electionTicksMin() * fabric.group().tickNs() / 2;
    this.replica = Objects.requireNonNull(instance.machine().replica());
    this.logic = new FastPath(fabric, replica, program, this);
    instance.machine().runBehind(logic);
  }

  /** Follows the other events of a turn. Returns the nanoseconds until it needs another. */
  long turn(boolean isEnding) {
    logic.catchUp();
    long nowNs = System.nanoTime();
    if (logic.isHolding() && nowNs - holdEndNs < 0) {
      return holdEndNs - nowNs;
    }
    if (awaitsVote) {
      awaitsVote = false;
      holds.spun(!logic.isHolding());
    }
    if (replica.isLeader() && replica.votedBelow() - replica.nextSlot() > 1) {
      restEndNs = nowNs + REST_NS;
    }
    if (isEnding || nowNs - restEndNs < 0) {
      logic.shut();
    } else {
      logic.renew();
    }
    return sleepNsMax;
  }

  FastPathStatus status() {
    logic.catchUp();
    return new FastPathStatus(logic.frames(), logic.framesAhead(), "");
  }

  @Override
  public void repeat(int switchProgram, byte[] frame) {
    var _ = instance.arrived(switchProgram, new Frame(frame));
    if (switchProgram == Programs.ON_CLIENT) {
      awaitsVote = holds.shouldSpin();
    }
    holdEndNs = instance.machine().nowNs() + (awaitsVote ? HOLD_NS : 0);
  }

  @Override
  public void send(byte[] frame) {
    port.emit(frame);
  }

  @Override
  public boolean isReady() {
    return program.journalBytes() > (logic.isUrgent() ? 0 : GATHERED_BYTES);
  }

  @Override
  public int descriptor() {
    return program.journalDescriptor();
  }

  @Override
  public void setAsleep(boolean isAsleep) {
    program.setAsleep(isAsleep);
  }
}
