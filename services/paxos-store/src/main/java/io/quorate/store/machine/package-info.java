/**
 * The store as a deterministic state machine. Start at {@code StoreMachine}. {@code Requests}
 * checks what can be checked without the state, {@code Transaction} and {@code RangeQuery} execute,
 * and {@code Leases} expires by logged time.
 *
 * <p>{@code CompactedHistory} counts the older keyspaces that unread answers keep alive.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.store.machine;

import org.jspecify.annotations.NullMarked;
