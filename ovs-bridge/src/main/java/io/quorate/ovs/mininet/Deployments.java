package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import java.nio.file.Path;

/** Opens a fabric that may be attached to Mininet. */
public final class Deployments {
  private Deployments() {}

  /** Opens the fabric of a run directory, for a child process in the switches' namespace. */
  public static Deployment open(Path runDirectory) {
    return AttachedFabric.isAt(runDirectory)
        ? AttachedFabric.open(runDirectory)
        : LiveFabric.open(runDirectory);
  }
}
