package io.quorate.control.core;

import org.jspecify.annotations.Nullable;

/**
 * How a controller gets on with its store. The counts are since its start.
 *
 * @param problem why requests are not served; null if they are
 * @param isRefusing true from a refusal until the store takes an ordinary commit
 * @param waiting transactions
 * @param conflicts commits that have lost against another controller's
 * @param failures of work that belongs to no request, such as compactions
 */
public record StoreStatus(
    @Nullable String problem,
    boolean isRefusing,
    int waiting,
    long commits,
    long conflicts,
    long refusals,
    long restores,
    long failures) {}
