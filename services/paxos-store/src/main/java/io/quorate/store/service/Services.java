package io.quorate.store.service;

import io.quorate.store.access.Passwords;
import io.quorate.store.proto.Member;
import io.quorate.store.rpc.RpcRoutes;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** The services of one member that others, and programs in the same process, build on. */
public record Services(Backend backend, KvService kv, LeaseService leases, WatchService watches) {

  /** The version of etcd as which the store reports itself. */
  public static final String ETCD_VERSION = MaintenanceService.ETCD_VERSION;

  /**
   * Creates them.
   *
   * @param readers run the reads that may take long
   */
  public static Services of(Backend backend, Executor readers, Duration progressInterval) {
    return new Services(
        backend,
        new KvService(backend, readers),
        new LeaseService(backend),
        new WatchService(backend, progressInterval));
  }

  /** Starts ending leases, and telling the other members where clients reach this one. */
  public void start(Member self, ScheduledExecutorService timer) {
    new Housekeeping(backend, self).start(timer);
  }

  /**
   * Adds all of etcd's API.
   *
   * @param hashing hashes passwords
   */
  public void addTo(
      RpcRoutes routes,
      Member self,
      PeerUrls peerUrls,
      Passwords passwords,
      Duration tokenLifetime,
      Executor hashing) {
    kv.addTo(routes);
    leases.addTo(routes);
    watches.addTo(routes);
    new LockService(this).addTo(routes);
    new ElectionService(this).addTo(routes);
    new ClusterService(backend, self, peerUrls).addTo(routes);
    new MaintenanceService(backend).addTo(routes);
    new AuthService(backend, passwords, tokenLifetime, hashing).addTo(routes);
    addHealthTo(routes);
  }

  /** Adds the pages for probes. */
  public void addHealthTo(RpcRoutes routes) {
    new HealthPages(backend).addTo(routes);
  }
}
