package io.quorate.check.history;

/** A variant of a history that uses an unknown field as the key. */
public record Rekeyed(String field, History history) {}
