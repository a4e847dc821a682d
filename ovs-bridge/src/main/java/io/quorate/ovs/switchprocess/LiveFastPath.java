package io.quorate.ovs.switchprocess;

import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.packet.Frame;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.xdp.KernelProgram;
import java.util.Objects;

/** Drives the {@link FastPath} of a live member. For the loop's thread only. */
final class LiveFastPath implements FastPath.Driver, PortLoop.Source {

  /** A follower on the same machine votes sooner. For any other, the process sends the copies. */
  private static final long HOLD_NS = 25_000;

  /** About a dozen entries gather before a busy loop repeats those that are not urgent. */
  private static final int GATHERED_BYTES = 2_048;

  private final FastPath logic;
  private final KernelProgram program;
  private final LiveInstance instance;
  private final PaxosPort port;
  private long holdEndNs;

  LiveFastPath(KernelProgram program, LiveInstance instance, PaxosPort port) {
    this.program = program;
    this.instance = instance;
    this.port = port;
    this.logic =
        new FastPath(
            instance.position().serviceFabric(),
            Objects.requireNonNull(instance.machine().replica()),
            program,
            this);
    instance.machine().runBehind(logic);
  }

  /** Follows the other events of a turn. Returns the nanoseconds until it needs another. */
  long turn() {
    logic.catchUp();
    long waitNs = logic.isHolding() ? holdEndNs - System.nanoTime() : 0;
    if (waitNs > 0) {
      return waitNs;
    }
    logic.renew();
    return Long.MAX_VALUE;
  }

  FastPathStatus status() {
    logic.catchUp();
    return new FastPathStatus(logic.frames(), logic.framesAhead(), "");
  }

  @Override
  public void repeat(int switchProgram, byte[] frame) {
    var _ = instance.arrived(switchProgram, new Frame(frame));
    holdEndNs = instance.machine().nowNs() + HOLD_NS;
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
  public void sleep(boolean isAsleep) {
    program.sleep(isAsleep);
  }
}
