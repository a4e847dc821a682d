package io.quorate.control.store;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

/**
 * A store whose client blocks. Each call runs on a virtual thread of its own, and must end with an
 * exception if the server does not answer.
 */
public abstract class BlockingStore implements ControlStore {

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private Future<?> watching = CompletableFuture.completedFuture(null);

  protected BlockingStore() {}

  protected abstract Contents readNow() throws Exception;

  protected abstract long revisionNow() throws Exception;

  protected abstract boolean commitNow(Commit commit) throws Exception;

  /** Its thread is interrupted when the watch is abandoned. */
  protected abstract List<Commit> awaitCommits(long after) throws Exception;

  protected abstract void closeClient();

  @Override
  public final CompletableFuture<Contents> read() {
    return callBlocking(this::readNow);
  }

  @Override
  public final CompletableFuture<Long> revision() {
    return callBlocking(this::revisionNow);
  }

  @Override
  public final CompletableFuture<Boolean> commit(Commit commit) {
    return callBlocking(() -> commitNow(commit));
  }

  @Override
  public final synchronized CompletableFuture<List<Commit>> watch(long after) {
    watching.cancel(true);
    CompletableFuture<List<Commit>> result = new CompletableFuture<>();
    watching = start(() -> awaitCommits(after), result);
    return result;
  }

  /** Runs a further call that blocks. */
  protected final <T> CompletableFuture<T> callBlocking(Callable<T> blocking) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ = start(blocking, result);
    return result;
  }

  private <T> Future<?> start(Callable<T> blocking, CompletableFuture<T> result) {
    try {
      return threads.submit(() -> {
        try {
          result.complete(blocking.call());
        } catch (Exception e) {
          result.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException _) {
      result.completeExceptionally(new IllegalStateException("the store is closed"));
      return result;
    }
  }

  @Override
  public final void close() {
    threads.shutdownNow();
    closeClient();
  }
}
