package io.quorate.fabric.fault;

/**
 * When a moment of a run came.
 *
 * @param timeNs virtual time, nanoseconds from the start of the run
 */
public record TimedMoment(long timeNs, Moment moment) {}
