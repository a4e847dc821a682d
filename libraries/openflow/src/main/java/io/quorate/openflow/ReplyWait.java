package io.quorate.openflow;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for replies with a time-out. */
final class ReplyWait {
  private ReplyWait() {}

  /** Waits or throws {@link OpenFlowException}. A time-out also fails the future. */
  static <T> T forAnswer(CompletableFuture<T> answer, Duration timeout, String what) {
    try {
      return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      OpenFlowException late =
          new OpenFlowException(
              "no answer to %s within %s ms".formatted(what, timeout.toMillis()), e);
      answer.completeExceptionally(late);
      throw late;
    } catch (ExecutionException e) {
      throw failed(what, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new OpenFlowException("interrupted while waiting for " + what, e);
    }
  }

  /** Rethrows a failure of the connection's thread on this one. */
  private static OpenFlowException failed(String what, ExecutionException e) {
    Throwable cause = e.getCause();
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return new OpenFlowException(what + ": " + (cause == null ? e : cause).getMessage(), e);
  }
}
