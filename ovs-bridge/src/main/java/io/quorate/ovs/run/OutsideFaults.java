package io.quorate.ovs.run;

import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.host.PortRecorder;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.port.PortState;
import io.quorate.ovs.topology.TopologyException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Watches an attached network for faults that the schedule did not inject: links that go down,
 * bridges that disappear and replicas that die. It restarts the replicas, and gives a returning
 * bridge its port back. It also injects the schedule's link faults, to tell them apart.
 * Thread-safe.
 */
final class OutsideFaults implements AutoCloseable {
  private static final long LOOK_MS = 20;
  private static final int LOOKS_AT_PROCESSES = 50;
  private static final long MS = 1_000_000;

  /** What disappears this shortly before the whole network is part of Mininet's shutdown. */
  static final long SHUTDOWN_NS = 5_000_000_000L;

  /** {@code endNs} is 0 while the fault lasts. */
  private record Seen(Fault fault, long beginNs, long endNs) {}

  private final AttachedFabric attached;
  private final PortRecorder ports;
  private final Supplier<List<String>> revive;
  private final Consumer<String> logger;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("outside faults").factory());
  private final List<Seen> ended = new ArrayList<>();
  private final Map<Fault, Long> lasting = new LinkedHashMap<>();

  /** Lasting faults whose interfaces were seen down rather than deleted. */
  private final Set<Fault> deliberate = new HashSet<>();

  /** By link, the schedule's active faults; 0 until the link is seen up after the last. */
  private final Map<String, Integer> injected = new HashMap<>();

  private long originNs;
  private long presentNs;
  private int looks;

  /** {@code revive} restarts dead replicas and returns the names of their switches. */
  OutsideFaults(
      AttachedFabric attached,
      PortRecorder ports,
      Supplier<List<String>> revive,
      Consumer<String> logger) {
    this.attached = attached;
    this.ports = ports;
    this.revive = revive;
    this.logger = logger;
  }

  /** Starts watching; times count from {@code nowNs}. */
  synchronized void start(long nowNs) {
    originNs = nowNs;
    var _ = thread.scheduleWithFixedDelay(this::look, 0, LOOK_MS, TimeUnit.MILLISECONDS);
  }

  /** Begins or ends a link-down of the schedule. A link that the user took down stays down. */
  synchronized void inject(Fault fault, boolean begins) {
    String link = ((Fault.LinkDown) fault).link();
    int active = injected.merge(link, begins ? 1 : -1, Integer::sum);
    if (active == (begins ? 1 : 0) && !lasting.containsKey(fault)) {
      attached.setLink(link, !begins);
    }
  }

  private synchronized void look() {
    if (thread.isShutdown() || !attached.isPresent()) {
      return;
    }
    presentNs = System.nanoTime();
    try {
      attached.fabric().links().forEach(this::look);
      attached.fabric().switches().forEach(each -> lookAtBridge(each.name()));
      if (++looks % LOOKS_AT_PROCESSES == 0) {
        for (String each : revive.get()) {
          ended.add(new Seen(new Fault.Reboot(each), presentNs, presentNs));
          logger.accept("the process of " + each + " has died and is being restarted");
        }
      }
    } catch (TopologyException changing) {
      // The user is changing the network; the next look tries again.
    }
  }

  private void look(Link link) {
    Fault fault = new Fault.LinkDown(link.name());
    List<PortState> ends = attached.links().ends(link.name()).stream().map(ports::state).toList();
    boolean up = ends.stream().allMatch(PortState.UP::equals);
    if (up) {
      injected.remove(link.name(), 0);
    }
    if (ends.contains(PortState.GONE) && isOfClient(link)) {
      ports.blind("the link " + link.name() + " was deleted");
    }
    if (up) {
      end(fault);
    } else if (!injected.containsKey(link.name())) {
      // Deleting an interface takes it down for an instant, so the first look proves nothing.
      boolean known = lasting.putIfAbsent(fault, presentNs) != null;
      if (known && !ends.contains(PortState.GONE) && deliberate.add(fault)) {
        tell(fault, "begins");
      }
    }
  }

  private boolean isOfClient(Link link) {
    return attached.fabric().hosts().stream()
        .filter(host -> host.role() == Host.Role.CLIENT)
        .anyMatch(host -> List.of(link.a(), link.b()).contains(host.name()));
  }

  private void lookAtBridge(String name) {
    Fault fault = new Fault.Crash(name);
    if (!attached.hasBridge(name)) {
      if (lasting.putIfAbsent(fault, presentNs) == null) {
        tell(fault, "begins");
      }
    } else if (lasting.containsKey(fault)) {
      attached.rejoin(name);
      end(fault);
    }
  }

  private void end(Fault fault) {
    Long beginNs = lasting.remove(fault);
    if (beginNs != null) {
      deliberate.remove(fault);
      ended.add(new Seen(fault, beginNs, presentNs));
      tell(fault, "ends");
    }
  }

  private void tell(Fault fault, String verb) {
    logger.accept(
        String.format(
            Locale.ROOT,
            "%.1f s: %s %s (observed)",
            (presentNs - originNs) / 1e9,
            fault.describe(),
            verb));
  }

  /** Why requests may stay unanswered and members behind; empty if nothing lasts. */
  synchronized String obstacle() {
    if (!attached.isPresent()) {
      return "Mininet has ended";
    } else if (lasting.isEmpty() && !attached.tree().isSettled()) {
      return "the spanning tree has not settled";
    }
    return lasting.keySet().stream()
        .map(each -> each.describe() + " has not ended")
        .collect(Collectors.joining(", "));
  }

  private List<Seen> seen() {
    List<Seen> all = new ArrayList<>(ended);
    boolean present = attached.isPresent();
    lasting.forEach((fault, beginNs) -> {
      if (present || deliberate.contains(fault) || presentNs - beginNs > SHUTDOWN_NS) {
        all.add(new Seen(fault, beginNs, 0));
      }
    });
    return all;
  }

  /** The faults as entries of a fault file. */
  synchronized List<TimedFault> faults() {
    return seen().stream()
        .map(each ->
            new TimedFault(
                (each.beginNs - originNs) / MS * MS,
                each.endNs == 0
                    ? TimedFault.UNTIL_HEALED
                    : Math.ceilDiv(each.endNs - each.beginNs, MS) * MS,
                each.fault))
        .toList();
  }

  /** The faults as annotations of a history. */
  synchronized List<MergedHistory.FaultMark> marks() {
    List<MergedHistory.FaultMark> marks = new ArrayList<>();
    for (Seen each : seen()) {
      marks.add(new MergedHistory.FaultMark("start", each.fault.describe(), each.beginNs));
      if (each.endNs > each.beginNs) {
        marks.add(new MergedHistory.FaultMark("stop", each.fault.describe(), each.endNs));
      }
    }
    return marks;
  }

  /** No look begins or is in progress afterwards. */
  @Override
  public synchronized void close() {
    thread.shutdown();
  }
}
