package io.quorate.fabric;

import org.jspecify.annotations.Nullable;

/**
 * A user's service.
 *
 * @param type implements {@code TextService}
 * @param model the name of a {@code ServiceModel} on the same path; null for none
 */
public record ServiceClass(UserClass type, @Nullable String model) {}
