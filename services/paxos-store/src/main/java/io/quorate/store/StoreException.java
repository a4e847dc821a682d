package io.quorate.store;

import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A direct call of a {@link Store} has failed. The message is the one that etcd's clients get; if
 * the member is unavailable and knows why, the cause says so.
 */
public final class StoreException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final int code;

  private StoreException(Code code, @Nullable String message, @Nullable Throwable cause) {
    super(message, cause);
    this.code = code.number();
  }

  static StoreException of(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return of(failure.getCause());
    }
    return failure instanceof StatusException status
        ? new StoreException(status.code(), status.getMessage(), null)
        : new StoreException(Code.INTERNAL, failure.getMessage(), failure);
  }

  /** etcd's words leave no room for why a member is unavailable, so that becomes the cause. */
  static StoreException of(Throwable failure, Optional<String> problem) {
    StoreException plain = of(failure);
    return plain.code == Code.UNAVAILABLE.number() && problem.isPresent()
        ? new StoreException(
            Code.UNAVAILABLE, plain.getMessage(), new IllegalStateException(problem.get()))
        : plain;
  }

  /** gRPC's status code. */
  public int code() {
    return code;
  }

  /** True if a write may have taken effect all the same, or may do so later. */
  public boolean isOutcomeUnknown() {
    return code == Code.UNAVAILABLE.number() || code == Code.INTERNAL.number();
  }

  /** True if the revision is gone: list the keys again, and watch from there. */
  public boolean isCompacted() {
    return EtcdError.COMPACTED.message().equals(getMessage());
  }
}
