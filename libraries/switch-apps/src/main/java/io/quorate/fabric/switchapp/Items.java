package io.quorate.fabric.switchapp;

import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A changing set, for each of whose items a table has a piece. Reading it records no dependency.
 *
 * @param input is reported as changed, with the item, when an item may have come or gone
 */
record Items<T>(Object input, Class<T> type, Supplier<Stream<T>> all, Predicate<T> contains) {}
