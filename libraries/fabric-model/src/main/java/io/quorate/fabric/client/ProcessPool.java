package io.quorate.fabric.client;

import io.quorate.fabric.time.Agenda;
import io.quorate.fabric.time.EventTarget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The open loop of one host: each planned request goes to an idle process, or to a new one. If all
 * processes are busy, requests wait in their order.
 *
 * <p>A history has no planned times. They can be computed from it, because a host sends its
 * requests in the planned order, and its first request counts as punctual.
 */
final class ProcessPool implements EventTarget {

  /** Requests sent in a row before a live host that is late reads its answers. */
  private static final int BURST_MAX = 64;

  private final Agenda agenda;
  private final OfferedRate.Arrivals arrivals;
  private final int processesMax;
  private final Supplier<ClosedLoopClient> newProcess;

  /** The process that was used last comes first, which keeps the sessions in use few. */
  private final Deque<ClosedLoopClient> idle = new ArrayDeque<>();

  private int processes;
  private long originNs;
  private long lastEndNs;
  private boolean hasSent;
  private boolean isTimerSet;
  private boolean isStopped;

  ProcessPool(
      Agenda agenda,
      OfferedRate.Arrivals arrivals,
      int processesMax,
      Supplier<ClosedLoopClient> newProcess) {
    this.agenda = agenda;
    this.arrivals = arrivals;
    this.processesMax = processesMax;
    this.newProcess = newProcess;
  }

  /** Creates processes ahead of their use. */
  void reserve(int count) {
    for (; processes < Math.min(count, processesMax); processes++) {
      idle.addLast(newProcess.get());
    }
  }

  void start() {
    originNs = agenda.nowNs();
    setTimer();
  }

  /** Sends the requests that are due and find a process, and none after them. */
  void stop() {
    sendDue(processesMax);
    isStopped = true;
  }

  boolean isDone() {
    return isStopped || !arrivals.hasNext();
  }

  /** When a request was last answered or given up; 0 if none was. */
  long lastEndNs() {
    return lastEndNs;
  }

  /** Takes back a process whose request has ended. */
  void release(ClosedLoopClient process) {
    lastEndNs = agenda.nowNs();
    idle.push(process);
    setTimer();
  }

  @Override
  public void act(long code, @Nullable Object payload) {
    sendDue(BURST_MAX);
    isTimerSet = false;
    setTimer();
  }

  private void sendDue(int most) {
    for (int sent = 0; sent < most && canSend() && waitNs() == 0; sent++) {
      reserve(idle.isEmpty() ? processes + 1 : 0);
      ClosedLoopClient process = idle.pop();
      long plannedNs = arrivals.nextNs();
      arrivals.advance();
      process.sendNext();
      if (!hasSent) {
        hasSent = true;
        originNs = process.lastRequestNs() - plannedNs;
      }
    }
  }

  private void setTimer() {
    if (!isTimerSet && canSend()) {
      isTimerSet = true;
      agenda.after(waitNs(), this, 0, null);
    }
  }

  private boolean canSend() {
    return !isDone() && (!idle.isEmpty() || processes < processesMax);
  }

  private long waitNs() {
    return Math.max(0, originNs + arrivals.nextNs() - agenda.nowNs());
  }
}
