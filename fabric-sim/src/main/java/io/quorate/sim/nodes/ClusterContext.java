package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.sim.HostNode;
import io.quorate.sim.Simulator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of a {@link NodeCluster} share.
 *
 * @param description the fabric with its group, whose members and timing the nodes take
 * @param program null if clients call the group themselves
 * @param random the run's generator; every component splits its own from it
 */
public record ClusterContext(
    NodeNetwork network,
    Fabric description,
    Workload workload,
    OwnMachine machine,
    @Nullable NodeProgram program,
    SeededRandom random,
    HistoryRecorder history,
    ClusterWatcher watcher) {

  /** Draws from {@code least} to that times 2 to the {@code scales}, each scale equally often. */
  public static long anyScale(SeededRandom random, long least, int scales) {
    long scale = least << random.nextInt(scales);
    return scale + random.nextLong(scale);
  }

  public Simulator simulator() {
    return network.simulator();
  }

  PaxosGroup group() {
    return description.group();
  }

  /** The host of a member's node: the first service host of its switch. */
  HostNode host(int id) {
    String member = group().members().get(id - 1);
    return network.fabric().hosts().values().stream()
        .filter(each -> description.serves(each.host()) && each.host().attachedTo().equals(member))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException(member + " has no service host to run its node"));
  }

  void log(String node, TraceEvent.Kind kind, Supplier<String> text) {
    if (watcher.timeline().isOn()) {
      watcher.timeline().log(TraceEvent.at(simulator().nowNs(), node, kind, text.get()));
    }
  }

  /** Records a member's role and state. */
  void state(String node, String role, Supplier<String> state) {
    if (watcher.timeline().isOn()) {
      String text = state.get();
      TraceEvent.Detail detail = new TraceEvent.Detail(-1, "", "", "", role, text);
      long nowNs = simulator().nowNs();
      watcher
          .timeline()
          .log(
              new TraceEvent(
                  nowNs,
                  node,
                  TraceEvent.Kind.STATE,
                  "",
                  TraceEvent.NO_SLOT,
                  "",
                  role + ", " + text,
                  detail));
    }
  }

  void violated(Breach breach) {
    watcher.violated(breach);
  }
}
