package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.machines.RemoteClock;
import io.quorate.net.socket.ControlSocket;
import io.quorate.ovs.machine.JoinedFabric;
import io.quorate.ovs.machine.JoinedFabric.Timed;
import io.quorate.ovs.machine.MachineRequest;
import io.quorate.ovs.machine.MachineRequest.Ping;
import io.quorate.ovs.machine.SilentMachine;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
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

  /** From the last answer until the machine has its part again; the longest while it has not. */
  private record Outage(long fromNs, long untilNs, boolean isRestart) {}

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
        Outage over = outages.removeLast();
        outages.add(new Outage(over.fromNs(), ping.receivedNs(), over.isRestart()));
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
      Outage begun = isInOutage() ? outages.removeLast() : new Outage(last.sentNs(), 0, false);
      outages.add(new Outage(begun.fromNs(), Long.MAX_VALUE, begun.isRestart() || hasRestarted));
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

  /**
   * The times at which it was away since {@code originNs}, as faults that the simulator can play: a
   * restart crashes its switches and servers, and a silence cuts it off from the others.
   */
  synchronized List<TimedFault> outages(long originNs) {
    List<TimedFault> all = new ArrayList<>();
    for (Outage each : outages) {
      long fromNs = Math.max(originNs, each.fromNs());
      long lengthNs = Math.min(each.untilNs(), System.nanoTime()) - fromNs;
      if (lengthNs > 0) {
        faults(each).forEach(fault -> all.add(new TimedFault(fromNs - originNs, lengthNs, fault)));
      }
    }
    return all;
  }

  private List<Fault> faults(Outage outage) {
    Fabric fabric = joined.fabric();
    List<String> switches = fabric.switches().stream().map(Switch::name).toList();
    List<String> own = switches.stream().filter(machine.runs()::contains).toList();
    if (!outage.isRestart()) {
      List<String> others = switches.stream().filter(each -> !own.contains(each)).toList();
      return own.isEmpty() || others.isEmpty()
          ? List.of()
          : List.of(new Fault.Partition(own, others, false));
    }
    Stream<String> servers =
        ServicePort.of(fabric).stream()
            .map(each -> each.host().name())
            .filter(machine.runs()::contains);
    return Stream.<Fault>concat(
            own.stream().map(Fault.Crash::new), servers.map(Fault.HostCrash::new))
        .toList();
  }

  @Override
  public synchronized void close() {
    closed = true;
  }
}
