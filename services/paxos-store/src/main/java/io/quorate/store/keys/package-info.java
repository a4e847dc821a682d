/**
 * All versions of all keys, as an immutable value. Start at {@code Keyspace}: it pairs a {@code
 * KeyTree}, which has each key's latest version, with the {@code ChangeLog} of changes since the
 * last compaction. Because nothing here changes, any thread may read while the state machine
 * writes.
 *
 * <p>Internal: it knows neither requests nor leases.
 */
@NullMarked
package io.quorate.store.keys;

import org.jspecify.annotations.NullMarked;
