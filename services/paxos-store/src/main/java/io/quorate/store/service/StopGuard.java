package io.quorate.store.service;

import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.node.Registration;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.EtcdError;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A member that has failed, was removed or is closing learns of no more changes. So it refuses what
 * it would answer from its own keys, and ends the streams and the calls that wait for changes:
 * their clients then go on at another member, as when etcd's process exits. Thread-safe.
 */
public final class StopGuard {
  private final Set<Runnable> endings = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<?> failure;
  private volatile boolean isRemoved;
  private volatile boolean isClosing;

  /**
   * Follows a group.
   *
   * @param failure completes if the member fails
   */
  StopGuard(Group group, CompletableFuture<?> failure) {
    this.failure = failure;
    var _ = failure.thenRun(this::endAll);
    group.onChange(this::onStatus);
  }

  private void onStatus(GroupStatus status) {
    isRemoved =
        !status.voters().isEmpty()
            && !status.voters().contains(status.self())
            && !status.learners().contains(status.self());
    if (isRemoved) {
      endAll();
    }
  }

  /** Ends what would never end by itself. Other calls are still answered. */
  public void beginClosing() {
    isClosing = true;
    endAll();
  }

  private void endAll() {
    endings.forEach(Runnable::run);
  }

  private boolean hasStopped() {
    return isRemoved || failure.isDone();
  }

  void requireRunning() {
    if (hasStopped()) {
      throw EtcdError.STOPPED.exception();
    }
  }

  /**
   * Runs an action, perhaps more than once and on any thread, when the member stops or if it has.
   */
  public Registration whenStopped(Runnable ending) {
    endings.add(ending);
    if (isClosing || hasStopped()) {
      ending.run();
    }
    return () -> endings.remove(ending);
  }

  /** Ends a call when the member stops; throws if it has. */
  void add(RpcCall call) {
    Runnable fail = () -> call.fail(EtcdError.STOPPED.exception());
    call.whenClosed(whenStopped(() -> call.executor().execute(fail))::close);
    requireRunning();
  }
}
