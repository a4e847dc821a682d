package io.quorate.fabric.controller;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Internal: runs a controller's tasks one at a time, in real or in simulated time. */
public interface EventLoop extends Executor {
  /** Runs a task later, after those given before. The only method that other threads may call. */
  @Override
  void execute(Runnable task);

  void after(Duration delay, Runnable task);

  /** Never goes back; only differences have a meaning. */
  long nowNs();

  /** Tells the operator one line. */
  void report(String line);

  /** Passes a future's result to this loop: the value, or else the failure's message. */
  default <T> void await(
      CompletableFuture<T> future, Consumer<T> onValue, Consumer<String> onFailure) {
    var _ =
        future.whenComplete((value, failure) -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          execute(
              cause == null
                  ? () -> onValue.accept(value)
                  : () ->
                      onFailure.accept(
                          Objects.requireNonNullElse(cause.getMessage(), cause.toString())));
        });
  }
}
