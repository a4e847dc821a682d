package io.quorate.hosts.site;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.log.LogEntry.Position;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Stamps;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a member's log has all that was chosen before some moment. For that the member has a
 * tick of its own ordered. After a power cut, the log's end is then an upper bound for registers
 * that were set back.
 */
public final class Barrier {

  /**
   * A random time of so many bits tells the tick from all others, and is too early to move the
   * clock.
   */
  private static final int TIME_BITS = 48;

  private static final int TRIES_PER_PATIENCE = 4;

  private final Site site;
  private final UrgentProposal urgent;
  private final HostSetup.Deterministic sources;
  private final PacketLog log;

  /**
   * The callbacks that wait for the present tick, and those that need the next one. The key is the
   * asker.
   */
  private final Map<Integer, Runnable> covered = new LinkedHashMap<>();

  private final Map<Integer, Runnable> waiting = new LinkedHashMap<>();

  private byte[] tick = {};
  private @Nullable Position ordered;
  private long againNs;

  public Barrier(Site site, UrgentProposal urgent, HostSetup.Deterministic sources, PacketLog log) {
    this.site = site;
    this.urgent = urgent;
    this.sources = sources;
    this.log = log;
  }

  /**
   * Runs {@code next} once the log has all that is chosen now. Ignored while an earlier call of the
   * asker waits.
   *
   * @param asker the address of an edge's client, or 0 for this member
   */
  public void then(int asker, Runnable next) {
    if (!covered.containsKey(asker)) {
      waiting.putIfAbsent(asker, next);
    }
  }

  public void delivered(Position position, byte[] value) {
    if (ordered == null && !covered.isEmpty() && Arrays.equals(tick, value)) {
      ordered = position;
    }
  }

  /** Returns when to call again. */
  public long pump() {
    if (ordered != null && ordered.isBefore(log.next())) {
      covered.values().forEach(Runnable::run);
      covered.clear();
      ordered = null;
    }
    if (covered.isEmpty() && !waiting.isEmpty()) {
      covered.putAll(waiting);
      waiting.clear();
      tick = Stamps.tick(sources.seeds().get().low() & ((1L << TIME_BITS) - 1));
      againNs = site.nowNs();
    }
    if (covered.isEmpty() || ordered != null || log.clock() == null) {
      return Long.MAX_VALUE;
    }
    if (site.nowNs() >= againNs) {
      againNs = site.nowNs() + site.patienceNs / TRIES_PER_PATIENCE;
      var _ = urgent.propose(tick);
    }
    return againNs;
  }
}
