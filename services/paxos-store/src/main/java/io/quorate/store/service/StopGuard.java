package io.quorate.store.service;

import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.EtcdError;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A member that has failed or was removed learns of no more changes. So it refuses what it would
 * answer from its own keys, and ends the calls that wait for changes: their clients then go on at
 * another member, as when etcd's process exits. Thread-safe.
 */
final class StopGuard {
  private final Set<RpcCall> waiting = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<?> failure;
  private volatile boolean isRemoved;

  /**
   * Follows a group.
   *
   * @param failure completes if the member fails
   */
  StopGuard(Group group, CompletableFuture<?> failure) {
    this.failure = failure;
    var _ = failure.thenRun(this::endCalls);
    group.onChange(this::onStatus);
  }

  private void onStatus(GroupStatus status) {
    isRemoved =
        !status.voters().isEmpty()
            && !status.voters().contains(status.self())
            && !status.learners().contains(status.self());
    if (isRemoved) {
      endCalls();
    }
  }

  private void endCalls() {
    for (RpcCall call : waiting) {
      call.executor().execute(() -> call.fail(EtcdError.STOPPED.exception()));
    }
  }

  void requireRunning() {
    if (isRemoved || failure.isDone()) {
      throw EtcdError.STOPPED.exception();
    }
  }

  /** Ends a call when the member stops; throws if it has. */
  void add(RpcCall call) {
    waiting.add(call);
    call.whenClosed(() -> waiting.remove(call));
    requireRunning();
  }
}
