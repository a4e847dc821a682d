package io.quorate.ovs.switchprocess;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.openflow.Change;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.xdp.XdpCache;
import io.quorate.paxos.wire.EtherType;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link XdpCache} true to its switch. The entries are derived from the tables as they
 * were read back. They are withdrawn before this process changes the tables, before another does
 * (see {@link CacheLease}), when the switch reports a change, and when the connection to it is
 * lost. Thread-safe; one thread at a time synchronises.
 */
final class KernelFlowCache implements FlowCache, SwitchListener {

  /** Any turn after this time renews the lease. */
  private static final long RENEW_NS = CacheLease.LEASE_NS / 10;

  /** Switches without other turns wake for their leases together, at multiples of this time. */
  private static final long IDLE_RENEW_NS = 2 * CacheLease.LEASE_NS / 5;

  /** The entries outlast a lease that ended so long ago, as after a garbage collection. */
  private static final long LAPSE_NS_MAX = 10 * CacheLease.LEASE_NS;

  private static final List<Long> TYPES =
      Stream.of(EtherType.values()).map(type -> (long) type.code()).toList();

  /** What the entries were derived from. */
  private record Source(SwitchTables wanted, SwitchTables held, List<SwitchPort> ports) {}

  private final XdpCache cache;
  private final int paxosPort;
  private final CacheLease lease;

  /** Guarded by itself, so that the event loop does not wait for the file. */
  private final CachedCounts counts;

  private final Consumer<String> logger;
  private Runnable check = () -> {};
  private @Nullable OpenFlowSwitch followed;

  /** Null while the entries are withdrawn. */
  private volatile @Nullable Source source;

  /** True once a check has found that the tables of the source are the wanted ones. */
  private boolean confirmed;

  /** The tables that the switch was brought to, if the cache has yet to follow. */
  private @Nullable SwitchTables uncached;

  /** True if there has been a check since the counts were saved. */
  private boolean unsaved;

  /** Tells whether there was a withdrawal while the tables were read. */
  private long withdrawals;

  private long version;
  private volatile long leaseEndNs;
  private volatile long renewNs = System.nanoTime();
  private boolean awaitsOthers;
  private boolean awaitsReports;
  private boolean closed;
  private String trouble = "";

  KernelFlowCache(XdpCache cache, int paxosPort, SwitchFiles files, Consumer<String> logger) {
    this.paxosPort = paxosPort;
    this.cache = cache;
    this.logger = logger;
    this.lease = new CacheLease(files.cacheLease());
    this.counts = new CachedCounts(files.cachedCounts());
  }

  @Override
  public synchronized void follow(OpenFlowSwitch connection, Runnable check) {
    this.check = check;
    this.followed = connection;
    connection.listen(this);
  }

  @Override
  public List<Change> synchronise(
      OpenFlowSwitch connection,
      SwitchTables wanted,
      Scope scope,
      Supplier<List<SwitchFlow>> held) {
    uncached = null;
    unsaved = true;
    Source before = source;
    if (before != null
        && !(wanted.equals(before.wanted()) && read(connection, wanted, held).equals(before))) {
      withdraw();
    }
    List<Change> changes =
        source != null && confirmed ? List.of() : connection.synchronise(wanted, scope);
    if (!changes.isEmpty()) {
      withdraw();
      forgetCountsOfAdded(changes);
    }
    confirmed = source != null;
    uncached = confirmed ? null : wanted;
    return changes;
  }

  @Override
  public void refresh(OpenFlowSwitch connection) {
    SwitchTables wanted = uncached;
    uncached = null;
    if (wanted != null) {
      install(connection, wanted);
    }
    if (unsaved) {
      unsaved = false;
      saveCounts();
    }
  }

  private static Source read(
      OpenFlowSwitch connection, SwitchTables wanted, Supplier<List<SwitchFlow>> flows) {
    SwitchTables held =
        new SwitchTables(connection.readGroups(), connection.readMeters(), flows.get());
    return new Source(wanted, held, connection.ports());
  }

  private void install(OpenFlowSwitch connection, SwitchTables wanted) {
    long withdrawalsBefore;
    synchronized (this) {
      withdrawalsBefore = withdrawals;
      version = lease.version();
      awaitsOthers = version == CacheLease.CHANGING;
      if (awaitsOthers || closed) {
        return;
      }
    }
    Source read = read(connection, wanted, connection::readFlows);
    cache.install(read.held(), read.ports(), TYPES);
    synchronized (this) {
      if (withdrawals == withdrawalsBefore) {
        source = read;
        extend(System.nanoTime());
      }
    }
  }

  @Override
  public synchronized void withdraw() {
    withdrawals++;
    awaitsReports = false;
    source = null;
    if (!closed) {
      cache.shut();
      lease.release();
    }
  }

  @Override
  public long renew(long nowNs) {
    if (nowNs - renewNs >= 0) {
      renewNs = nowNs + RENEW_NS;
      renewLease(nowNs);
    }
    return renewNs - nowNs + Math.floorMod(-renewNs, IDLE_RENEW_NS);
  }

  private synchronized void renewLease(long nowNs) {
    if (source != null && nowNs > leaseEndNs + LAPSE_NS_MAX) {
      doubt();
    } else if (source != null && nowNs > leaseEndNs) {
      resumeAfterReports(nowNs);
    } else if (source != null) {
      extend(nowNs);
    } else if (awaitsOthers && lease.version() != CacheLease.CHANGING) {
      awaitsOthers = false;
      check.run();
    }
  }

  /** The process was paused, and must first hear what the switch has reported meanwhile. */
  private void resumeAfterReports(long askedNs) {
    if (!awaitsReports && followed != null) {
      awaitsReports = true;
      long withdrawalsBefore = withdrawals;
      var _ = followed.hearReports().thenRun(() -> resume(withdrawalsBefore, askedNs));
    }
  }

  private synchronized void resume(long withdrawalsBefore, long askedNs) {
    if (withdrawals == withdrawalsBefore) {
      awaitsReports = false;
      extend(askedNs);
    }
  }

  private void extend(long nowNs) {
    leaseEndNs = nowNs + CacheLease.LEASE_NS;
    if (lease.extend(version, leaseEndNs)) {
      cache.openUntil(leaseEndNs);
    } else {
      withdraw();
      awaitsOthers = true;
    }
  }

  private synchronized void doubt() {
    withdraw();
    if (!closed) {
      check.run();
    }
  }

  /** After a pause the lease is over, and another process may have changed the tables. */
  private boolean isOpen() {
    return source != null && System.nanoTime() <= leaseEndNs;
  }

  @Override
  public boolean forwards(int port, byte[] frame) {
    return isOpen() && cache.forwards(paxosPort, port, frame);
  }

  @Override
  public void send(int port, byte[] frame) {
    cache.send(paxosPort, port, frame);
  }

  @Override
  public boolean forward(byte[] frame, int length) {
    return isOpen() && cache.forward(paxosPort, frame, length);
  }

  @Override
  public int flush() {
    return cache.flush();
  }

  @Override
  public Integer size() {
    return source == null ? 0 : cache.size();
  }

  // ---------------------------------------------------------------- counters

  /** A flow that is added again counts from zero. */
  private void forgetCountsOfAdded(List<Change> changes) {
    Set<Flow.Key> added = new HashSet<>();
    for (Change change : changes) {
      if (change instanceof Change.AddFlow(SwitchFlow flow)) {
        added.add(new Flow.Key(flow.table(), flow.priority(), flow.match().match()));
      }
    }
    synchronized (counts) {
      counts.add(cache.takeCounts());
      counts.forget(added::contains);
    }
  }

  @Override
  public void saveCounts() {
    synchronized (counts) {
      counts.add(cache.takeCounts());
      try {
        counts.save();
      } catch (IOException e) {
        if (!trouble.equals(e.toString())) {
          trouble = e.toString();
          logger.accept("cannot save the cache's counters: " + trouble);
        }
      }
    }
  }

  // ---------------------------------------------------------------- the switch's reports

  @Override
  public void disconnected(String reason) {
    withdraw();
  }

  @Override
  public void resynchronised(List<Change> changes) {
    forgetCountsOfAdded(changes);
    doubt();
  }

  @Override
  public void portChanged(PortChange change, SwitchPort port) {
    doubt();
  }

  @Override
  public void flowRemoved(FlowRemoved removed) {
    if (removed.flow().cookie() == FlowPlan.COOKIE_PAXOS) {
      doubt();
    }
  }

  @Override
  public synchronized void close() {
    withdraw();
    saveCounts();
    closed = true;
    cache.close();
  }
}
