package io.quorate.node;

/**
 * A command's place in the log and in time; the same at all members, and in every replay.
 *
 * <p>Logged time starts at 0 and never decreases. Leaders advance it by their monotonic clocks, and
 * it stands still while the group has no leader or uses a format below 3. It is never faster than
 * real time: between two commands it advances by at most the time from the call of the first to the
 * answer of the second, rounded up to a millisecond. So a lease that expires by logged time does
 * not expire early for a holder that counts from its call.
 *
 * @param slot the slot that holds the command; several commands may share one
 * @param timeMs logged time
 */
public record Stamp(long slot, long timeMs) {}
