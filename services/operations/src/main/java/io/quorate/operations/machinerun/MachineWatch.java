package io.quorate.operations.machinerun;

import io.quorate.fabric.Machine;
import io.quorate.fabric.machines.RemoteClock;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.JoinedFabric.Timed;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machine.MachineRequest.Ping;
import io.quorate.operations.machine.SilentMachine;
import io.quorate.ovs.run.MergedHistory;
import io.quorate.ovs.run.Outage;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Pings one machine throughout a run. That keeps the run's hold on it, measures its clock, and
 * shows when it was silent or has restarted. Thread-safe.
 */
final class MachineWatch implements AutoCloseable {
  private static final long PERIOD_MS = 500;

  /** Of so many pings in a row the quickest counts. */
  private static final int BURST = 2;

  private final JoinedFabric joined;
  private final Machine machine;
  private final long run;
  private final Consumer<String> logger;
  private final List<MergedHistory.FaultMark> marks = new ArrayList<>();

  private final List<Outage> outages = new ArrayList<>();

  /** The ends of faults that came while it was away. */
  private final Queue<MachineRequest> owed = new ConcurrentLinkedQueue<>();

  private RemoteClock clock = new RemoteClock();
  private Timed<Ping.Answer> last;
  private boolean silent;
  private volatile boolean closed;

  /** Throws if the machine does not answer. */
  MachineWatch(JoinedFabric joined, Machine machine, long run, Consumer<String> logger) {
    this.joined = joined;
    this.machine = machine;
    this.run = run;
    this.logger = logger;
    this.last = ping();
    answered(last);
    Thread.ofPlatform().daemon().name("watch " + machine.name()).start(this::watch);
  }

  private Timed<Ping.Answer> ping() {
    return Stream.generate(() -> joined.request(machine.name(), new Ping(run), Ping.Answer.class))
        .limit(BURST)
        .min(Comparator.comparingLong(each -> each.receivedNs() - each.sentNs()))
        .orElseThrow();
  }

  private void watch() {
    while (!closed) {
      Wait.sleep(PERIOD_MS);
      look();
    }
  }

  /** Pings now, and returns whether the machine answers and has built its part. */
  boolean look() {
    try {
      boolean isBuilt = answered(ping());
      if (isBuilt) {
        owed.forEach(this::tellOwed);
      }
      return isBuilt;
    } catch (TopologyException e) {
      unanswered();
      return false;
    }
  }

  private void tellOwed(MachineRequest request) {
    try {
      var _ = joined.request(machine.name(), request, ControlSocket.Done.class);
    } catch (SilentMachine again) {
      throw again;
    } catch (TopologyException refused) {
      logger.accept("a fault could not be ended: " + refused.getMessage());
    }
    owed.remove(request);
  }

  /** The request may arrive more than once. */
  void tellOnReturn(MachineRequest request) {
    owed.add(request);
  }

  /** True if, at the last look, it was silent, had no part, or had not heard all that it should. */
  synchronized boolean isAway() {
    return silent || last.answer().datapath() == null || !owed.isEmpty();
  }

  private synchronized boolean answered(Timed<Ping.Answer> ping) {
    if (!closed && ping.sentNs() >= last.sentNs()) {
      if (ping.answer().life() != last.answer().life()) {
        away(true);
        clock = new RemoteClock();
        mark("start", "restart " + machine.name(), ping.receivedNs(), "has restarted");
      }
      if (silent) {
        mark("stop", "silence " + machine.name(), ping.receivedNs(), "answers again");
      }
      if (ping.answer().datapath() != null && isInOutage()) {
        outages.add(outages.removeLast().until(ping.receivedNs()));
      }
      silent = false;
      last = ping;
      clock.exchanged(ping.sentNs(), ping.answer().nowNs(), ping.receivedNs());
    }
    return ping.answer().datapath() != null;
  }

  private synchronized void unanswered() {
    if (!silent) {
      mark("start", "silence " + machine.name(), last.receivedNs(), "does not answer");
      away(false);
    }
    silent = true;
  }

  private boolean isInOutage() {
    return !outages.isEmpty() && outages.getLast().untilNs() == Long.MAX_VALUE;
  }

  private void away(boolean hasRestarted) {
    if (!closed) {
      Outage begun =
          isInOutage() ? outages.removeLast() : new Outage(machine, last.sentNs(), 0, false);
      outages.add(
          new Outage(machine, begun.fromNs(), Long.MAX_VALUE, begun.isRestart() || hasRestarted));
    }
  }

  private void mark(String what, String fault, long timeNs, String words) {
    if (!closed) {
      marks.add(new MergedHistory.FaultMark(what, fault, timeNs));
      logger.accept(machine.name() + " " + words);
    }
  }

  Machine machine() {
    return machine;
  }

  synchronized Ping.Answer last() {
    return last.answer();
  }

  synchronized long offsetNs() {
    return clock.offsetNs();
  }

  /** The clock of the machine's present boot. Read from it only after {@link #close}. */
  synchronized RemoteClock clock() {
    return clock;
  }

  synchronized List<MergedHistory.FaultMark> marks() {
    return List.copyOf(marks);
  }

  /** One that still lasts ends now. */
  synchronized List<Outage> outages() {
    return outages.stream()
        .map(each -> each.until(Math.min(each.untilNs(), System.nanoTime())))
        .toList();
  }

  @Override
  public synchronized void close() {
    closed = true;
  }
}
