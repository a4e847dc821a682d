package io.quorate.trunk;

import io.quorate.trunk.config.Address;

/**
 * A trunk that requests to become a peer.
 *
 * @param id the id that it claims
 * @param address the IP address that it came from, and the port on which it says it listens
 * @param authenticated whether a trusted certificate proves the id; always true with TLS
 */
public record Applicant(int id, Address address, boolean authenticated) {}
