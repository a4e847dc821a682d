package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.fabric.plan.SteeringEdges;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Chooses the address of the requests that enter at one edge. They go straight to the leader. If no
 * answer comes, the edge may be out of date or cut off from the leader, so they go through the
 * nearest member for a while. Not thread-safe.
 */
public final class WayToLeader {
  /** The first silence may be a fail-over, so a retry after it still takes the same way. */
  private static final int SILENCES = 2;

  /** A detour lasts this many times as long as a silence. */
  private static final int DETOUR_SILENCES = 16;

  private final int group;

  /** 0 for an edge that has only one way. */
  private final long silenceNs;

  /** The timeouts of a user's protocol are unknown, so a silence may be its election. */
  private final boolean takesBothWays;

  private boolean isDetour;
  private long detourEndNs;

  /** When a silence is complete, counted from a request; meaningless unless one is unanswered. */
  private long silenceEndNs;

  private boolean isWaiting;
  private int silences;

  private WayToLeader(int group, long silenceNs, boolean takesBothWays) {
    this.takesBothWays = takesBothWays;
    this.group = group;
    this.silenceNs = silenceNs;
  }

  /** What the ways of all edges to one service follow from. */
  public static final class Edges {
    private final int group;
    private final Set<String> steering;
    private final long silenceNs;
    private final boolean hasOwnProtocol;

    /** {@code fabric} is as one service sees it. */
    public Edges(Fabric fabric) {
      this.group = fabric.group().id();
      this.hasOwnProtocol = fabric.ownProtocol() != null;
      this.steering = new LinkedHashSet<>(SteeringEdges.of(fabric));
      this.silenceNs = steering.isEmpty() ? 0 : silenceNs(fabric);
    }

    /** A distant edge must not take the time of an ordinary request for a silence. */
    private static long silenceNs(Fabric fabric) {
      return Math.max(
          fabric.group().electionTicksMax() * fabric.group().tickNs(),
          new RoundTrips(fabric).requestNs() / SILENCES);
    }

    public WayToLeader from(String edge) {
      return new WayToLeader(group, steering.contains(edge) ? silenceNs : 0, hasOwnProtocol);
    }
  }

  /**
   * The longest that unanswered requests keep their way, if they are sent every {@code retryNs}.
   */
  public static long changeNs(Fabric fabric, long retryNs) {
    Edges edges = new Edges(fabric);
    return edges.steering.isEmpty() ? 0 : SILENCES * (edges.silenceNs + retryNs);
  }

  /** True for the address that senders give their requests. */
  public boolean isFor(long mac) {
    return mac == Addressing.ofLeader(group);
  }

  /** The destination of a request that is sent now. */
  public long send(long nowNs) {
    if (isDetour && nowNs - detourEndNs >= 0) {
      isDetour = false;
      isWaiting = false;
    }
    if (!isWaiting) {
      isWaiting = true;
      silences = 0;
      silenceEndNs = nowNs + silenceNs;
    } else if (silenceNs > 0 && nowNs - silenceEndNs >= 0) {
      silenceEndNs = nowNs + silenceNs;
      if (++silences == SILENCES && !takesBothWays) {
        silences = 0;
        isDetour = !isDetour;
        detourEndNs = nowNs + DETOUR_SILENCES * silenceNs;
      }
    }
    return isDetour ? Addressing.ofNearestMember(group) : Addressing.ofLeader(group);
  }

  /** The destination of a copy of the request that was sent last; 0 if it needs none. */
  public long copyTo() {
    return silences >= SILENCES ? Addressing.ofNearestMember(group) : 0;
  }

  public boolean isDetour() {
    return isDetour;
  }

  /** An answer of the group has come. */
  public void answered() {
    isWaiting = false;
  }
}
