package io.quorate.trunk;

/**
 * A bound endpoint.
 *
 * @param id its number
 * @param autobound whether its first message bound it
 * @param messages how many it has received
 */
public record EndpointStats(int id, boolean autobound, long messages) {}
