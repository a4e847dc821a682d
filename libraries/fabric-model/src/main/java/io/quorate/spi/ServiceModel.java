package io.quorate.spi;

import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of a service: a pure function against which a run's history is
 * checked. An unanswered request may have taken effect once or not at all.
 *
 * @param <S> the state, an immutable value with {@code equals} and {@code hashCode}
 */
public interface ServiceModel<S> {

  /** The state before any request. */
  S initial();

  /** Returns the next state and the expected reply. */
  Step<S> next(S state, String request);

  /**
   * Returns the independent partition that a request accesses, such as its key. Partitions are
   * checked separately, which is much faster. The default, null, means a single partition.
   */
  default @Nullable Object part(String request) {
    return null;
  }
}
