package io.quorate.sim.nodes;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.trace.TraceLog;

/** Notified of what happens in a {@link NodeCluster}. Nodes have the names of their switches. */
public interface ClusterWatcher {

  /** Gets requests, replies, starts, snapshots and changes of status. */
  TraceLog timeline();

  void led(String member);

  /** The leader has crashed, restarted or paused. */
  void leaderLost();

  /** The first member has applied the command at this position, from 0. */
  void applied(long position, byte[] command);

  /** Ends the run. */
  void violated(Breach breach);
}
