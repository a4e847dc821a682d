package io.quorate.trunk;

/**
 * A comparison of a peer's clock with ours.
 *
 * @param offsetMicros how far the peer's clock is ahead; exact to half of the round trip
 * @param roundTripMicros the round trip of the heartbeats that measured it
 */
public record ClockSample(long offsetMicros, long roundTripMicros) {}
