package io.quorate.openflow;

/** A flow with its counters and age. {@code flags} are the OFPFF bits; 0 in OpenFlow 1.0. */
public record FlowStatistics(
    SwitchFlow flow, long packets, long bytes, long durationNs, int flags) {}
