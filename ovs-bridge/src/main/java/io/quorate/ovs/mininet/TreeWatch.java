package io.quorate.ovs.mininet;

import io.quorate.base.json.JsonText;
import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Follows the spanning tree of a discovered network, and publishes the links that it blocks in a
 * file, from which the switch processes learn which to avoid. Thread-safe.
 */
public final class TreeWatch implements AutoCloseable {

  private static final String FILE = "blocked.json";

  /** STP takes up to 50 s with its default timers. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);

  private static final long LOOK_MS = 250;

  /** Looks that are skipped while no bridge runs the protocol. */
  private static final int IDLE_LOOKS = 8;

  private record Blocked(List<String> links) {}

  private final OvsCommands ovs;
  private final List<Port> ports;
  private final List<Trunk> trunks;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("spanning tree").factory());
  private volatile SpanningTree tree;
  private List<String> published = List.of();
  private int looks;

  TreeWatch(OvsCommands ovs, List<Port> ports, List<Trunk> trunks) {
    this.ovs = ovs;
    this.ports = ports;
    this.trunks = trunks;
    this.tree = SpanningTree.read(ovs);
  }

  /** The links that are blocked in the attachment with this run directory. */
  static Set<String> blockedLinks(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      return Files.exists(file)
          ? new LinkedHashSet<>(JsonText.read(file).texts("links"))
          : Set.of();
    } catch (IOException e) {
      throw new TopologyException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  boolean blocks(Trunk trunk) {
    return tree.blocks(trunk);
  }

  /** False while ports are on their way to forwarding. */
  public boolean isSettled() {
    return tree.isSettled(ports, trunks);
  }

  /** Returns when the tree has settled, time is up, or the listener cancels. */
  public void awaitSettled(AttachListener listener) {
    if (tree.isInUse() && !refresh()) {
      listener.tell("waiting for the spanning tree to settle");
      var _ = Wait.atMost(SETTLE_TIMEOUT, () -> listener.isCancelled() || pauseAndRefresh());
    }
  }

  /** The same before anything runs, where there is no use in going on after a cancellation. */
  public void requireSettled(AttachListener listener) {
    awaitSettled(listener);
    if (listener.isCancelled()) {
      throw new TopologyException("interrupted before the replicas were started");
    } else if (!isSettled()) {
      throw new TopologyException(
          "the spanning tree has not settled within %s s; ovs-appctl stp/show and rstp/show list its ports"
              .formatted(SETTLE_TIMEOUT.toSeconds()));
    }
  }

  private boolean pauseAndRefresh() {
    Wait.sleep(LOOK_MS);
    return refresh();
  }

  private boolean refresh() {
    try {
      tree = SpanningTree.read(ovs);
    } catch (TopologyException gone) {
      return true; // Without Open vSwitch there is nothing to wait for.
    }
    return isSettled();
  }

  /** Publishes now and whenever the tree changes; {@code links} are the fabric's, by name. */
  void publishIn(Path directory, Map<String, Trunk> links) {
    publish(directory, links);
    Runnable look =
        () -> {
          if (tree.isInUse() || ++looks % IDLE_LOOKS == 0) {
            var _ = refresh();
            publish(directory, links);
          }
        };
    var _ = thread.scheduleWithFixedDelay(look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
  }

  private synchronized void publish(Path directory, Map<String, Trunk> links) {
    List<String> blocked =
        links.entrySet().stream()
            .filter(each -> blocks(each.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (!blocked.equals(published) && !thread.isShutdown()) {
      try {
        JsonText.write(directory.resolve(FILE), new Blocked(blocked));
        published = blocked;
      } catch (IOException full) {
        // The next look tries again.
      }
    }
  }

  /** Nothing is written afterwards. */
  @Override
  public synchronized void close() {
    thread.shutdown();
  }
}
