package io.quorate.node.engine;

import io.quorate.node.spi.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that the event loop completes. Waiting for it on that loop throws instead of hanging.
 */
public final class LoopFuture<T> extends CompletableFuture<T> {

  private final EventLoop loop;

  public LoopFuture(EventLoop loop) {
    this.loop = loop;
  }

  public static void requireMayBlock(EventLoop loop) {
    if (loop.inEventLoop()) {
      throw new IllegalStateException(
          "waiting on the node's event loop would deadlock: use thenCompose, or an ...Async method");
    }
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new LoopFuture<>(loop);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    checkDeadlock();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    checkDeadlock();
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    checkDeadlock();
    return super.join();
  }

  private void checkDeadlock() {
    if (!isDone()) {
      requireMayBlock(loop);
    }
  }
}
