package io.quorate.store.service;

import io.quorate.store.rpc.Routes;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The services of one member that others, and programs in the same process, build on. */
public record Services(Backend backend, KvService kv, LeaseService leases, WatchService watches) {

  /**
   * Creates them.
   *
   * @param workers run what may take long
   */
  public static Services of(Backend backend, Executor workers, Duration progressInterval) {
    return new Services(
        backend,
        new KvService(backend, workers),
        new LeaseService(backend),
        new WatchService(backend, progressInterval));
  }

  /** Adds all of etcd's API. */
  public void addTo(Routes routes) {
    kv.addTo(routes);
    leases.addTo(routes);
    watches.addTo(routes);
    new LockService(this).addTo(routes);
    new ElectionService(this).addTo(routes);
  }
}
