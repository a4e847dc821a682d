package io.quorate.spi;

import org.jspecify.annotations.Nullable;

/**
 * The result of one request in a {@link ServiceModel}.
 *
 * @param state the state after the request
 * @param answer the expected reply; null if any reply is valid
 * @param <S> the state, an immutable value with {@code equals} and {@code hashCode}
 */
public record Step<S>(S state, @Nullable String answer) {}
