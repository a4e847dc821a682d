package io.quorate.ovs.switchprocess;

import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.xdp.KernelProgram;

/** Gives a member a turn when the kernel has written to the journal of its fast path. */
final class LiveFastPath implements PortLoop.Source {

  /** About a dozen entries gather before a busy loop repeats those that are not urgent. */
  private static final int GATHERED_BYTES = 2_048;

  private final KernelProgram program;
  private final SwitchInstance member;

  LiveFastPath(KernelProgram program, SwitchInstance member) {
    this.program = program;
    this.member = member;
    member.runBehind(program);
  }

  FastPathStatus status() {
    SwitchInstance.FastPathCounts counts = member.fastPathCounts();
    return new FastPathStatus(counts.frames(), counts.ahead(), "");
  }

  @Override
  public boolean isReady() {
    return program.journalBytes() > (member.isJournalUrgent() ? 0 : GATHERED_BYTES);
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
