package io.quorate.sim;

import io.quorate.fabric.fault.Fault;

/**
 * The effects of faults on a switch. The caller counts overlapping faults and reports only changes
 * of state. A crash ends a pause.
 */
public interface SwitchFaults {

  /** Loses the frames in the switch, and all state that is not on disk. */
  void crash();

  /** Starts again after {@link #crash}. */
  void restart();

  /** Stands still: arriving frames and timers wait, bounded. */
  void pause();

  /** Goes on after {@link #pause} with what waited. */
  void resume();

  /** Restarts the replicas at once; the switch keeps forwarding. */
  void reboot();

  /** If its replica leads, it is to hand over to the replica of this switch. */
  void handOver(String to);

  /**
   * The clock runs at another pace from now on.
   *
   * @param factor so many times as fast as it would
   * @param on false: no longer, as far as this factor goes
   */
  void drift(double factor, boolean on);

  /**
   * The clock jumps.
   *
   * @param ticks delivered at once or, if negative, skipped
   */
  void jump(int ticks);

  void fillDisk(boolean on);

  /** Disks of its replicas are so many times as slow, or no longer. */
  void slowDisk(int times, boolean on);

  /** Restarts the replicas with part of their unsynced log lost. */
  void tearLog();

  /** Restarts the replicas with synced records lost, or with the logs restored. */
  void loseLog(boolean on);

  /** Disks of its replicas are replaced by empty ones, and the replicas restart. */
  default void loseDisk() {
    throw new UnsupportedOperationException("this switch has no disks");
  }

  /**
   * Images are taken of the disks of its replicas; or put back, and the replicas restart.
   *
   * @param on false: put back
   */
  default void setDiskBack(boolean on) {
    throw new UnsupportedOperationException("this switch has no disks");
  }

  /** Restarts its replicas from disks of another group, or from their own again. */
  default void mountForeignDisk(boolean on) {
    throw new UnsupportedOperationException("this switch has no disks");
  }

  /** Begins or ends a fault of the messages that its members receive. */
  default void harmMessages(Fault.Messages fault, boolean on) {
    throw new UnsupportedOperationException("this switch has no members");
  }

  void cutController(boolean on);

  /** Adds to the latency of the controller channel; a negative value takes that back. */
  default void delayController(long changeNs) {
    throw new UnsupportedOperationException("this switch has no controller channel");
  }

  /** Stops forwarding and loses all flows, or starts again. */
  void dropDataPlane(boolean on);

  /** Loses all flow entries at once. */
  void wipeFlows();
}
