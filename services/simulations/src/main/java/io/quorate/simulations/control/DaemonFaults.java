package io.quorate.simulations.control;

import io.quorate.sim.SwitchFaults;

/** The faults of a machine that runs one program, and has no disk and no member of a group. */
interface DaemonFaults extends SwitchFaults {
  @Override
  default void handOver(String to) {}

  @Override
  default void jump(int ticks) {}

  @Override
  default void fillDisk(boolean on) {}

  @Override
  default void slowDisk(int times, boolean on) {}

  @Override
  default void tearLog() {}

  @Override
  default void loseLog(boolean on) {}

  @Override
  default void dropDataPlane(boolean on) {}
}
