package io.quorate.store;

import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import java.util.concurrent.CompletionException;

/** A direct call of a {@link Store} has failed. The message is the one that etcd's clients get. */
public final class StoreException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final int code;

  private StoreException(Code code, Throwable cause) {
    super(cause.getMessage(), cause instanceof StatusException ? null : cause);
    this.code = code.number();
  }

  static StoreException of(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return of(failure.getCause());
    }
    return new StoreException(
        failure instanceof StatusException status ? status.code() : Code.INTERNAL, failure);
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
