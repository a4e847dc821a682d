package io.quorate.trunk.udp;

import io.quorate.trunk.config.Address;

/**
 * An endpoint as the relay's status shows it.
 *
 * @param trunk the trunk that it belongs to
 * @param id its number there; negative if that trunk bound it automatically
 * @param address the local program, or the local socket that stands for a remote one
 * @param autobound whether its first datagram bound it here
 * @param datagrams how many came from it
 */
public record RelayEndpoint(
    int trunk, int id, Address address, boolean autobound, long datagrams) {}
