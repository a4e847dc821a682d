package io.quorate.sim;

import io.quorate.fabric.fault.Fault;

/**
 * Combines overlapping faults of one switch: it is down during any crash, else paused during any
 * pause.
 */
final class SwitchCondition {

  private enum State {
    UP,
    PAUSED,
    DOWN
  }

  private final SwitchFaults faults;
  private int crashes;
  private int pauses;
  private int lostLogs;
  private int images;
  private int foreignDisks;
  private int cuts;
  private int planeFaults;
  private State state = State.UP;

  SwitchCondition(SwitchFaults faults) {
    this.faults = faults;
  }

  void crash(int change) {
    crashes += change;
    assert crashes >= 0 : "a crash ends once";
    settle();
  }

  void pause(int change) {
    pauses += change;
    assert pauses >= 0 : "a pause ends once";
    settle();
  }

  /** Ignored unless the switch is running. */
  void handOver(String to) {
    if (state == State.UP) {
      faults.handOver(to);
    }
  }

  void drift(double factor, boolean on) {
    faults.drift(factor, on);
  }

  /** Ignored unless the switch is running. */
  void reboot() {
    if (state == State.UP) {
      faults.reboot();
    }
  }

  /** A stopped clock cannot jump ahead. */
  void jump(int ticks) {
    if (state == State.UP || ticks < 0) {
      faults.jump(ticks);
    }
  }

  void fillDisk(boolean on) {
    faults.fillDisk(on);
  }

  void slowDisk(int times, boolean on) {
    faults.slowDisk(times, on);
  }

  void tearLog() {
    if (state == State.UP) {
      faults.tearLog();
    }
  }

  void loseLog(boolean on) {
    if (on ? lostLogs++ == 0 : --lostLogs == 0) {
      faults.loseLog(on);
    }
  }

  void loseDisk() {
    faults.loseDisk();
  }

  /** When the last of overlapping faults ends, the image of the first is restored. */
  void setDiskBack(boolean on) {
    if (on ? images++ == 0 : --images == 0) {
      faults.setDiskBack(on);
    }
  }

  void mountForeignDisk(boolean on) {
    if (on ? foreignDisks++ == 0 : --foreignDisks == 0) {
      faults.mountForeignDisk(on);
    }
  }

  void harmMessages(Fault.Messages fault, boolean on) {
    faults.harmMessages(fault, on);
  }

  void cutController(boolean on) {
    if (on ? cuts++ == 0 : --cuts == 0) {
      faults.cutController(on);
    }
  }

  void delayController(long changeNs) {
    faults.delayController(changeNs);
  }

  void dropDataPlane(boolean on) {
    if (on ? planeFaults++ == 0 : --planeFaults == 0) {
      faults.dropDataPlane(on);
    }
  }

  void wipeFlows() {
    faults.wipeFlows();
  }

  private void settle() {
    State next = crashes > 0 ? State.DOWN : pauses > 0 ? State.PAUSED : State.UP;
    if (next == state) {
      return;
    }
    State before = state;
    state = next;
    if (next == State.DOWN) {
      faults.crash();
      return;
    }
    if (before == State.DOWN) {
      faults.restart();
    }
    if (next == State.PAUSED) {
      faults.pause();
    } else if (before == State.PAUSED) {
      faults.resume();
    }
  }
}
