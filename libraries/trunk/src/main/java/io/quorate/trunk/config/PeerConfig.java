package io.quorate.trunk.config;

import org.jspecify.annotations.Nullable;

/**
 * Another trunk.
 *
 * @param id its id, 0 or more
 * @param address where it listens; null to wait until it connects
 * @param options how to treat it
 */
public record PeerConfig(int id, @Nullable Address address, PeerOptions options) {

  public PeerConfig {
    if (id < 0) {
      throw new IllegalArgumentException("peer id " + id + " is negative");
    }
    if (address != null && address.port() == 0) {
      throw new IllegalArgumentException("peer " + id + " cannot be reached at port 0");
    }
  }

  /** A peer with {@link PeerOptions#DEFAULT}. */
  public static PeerConfig of(int id, Address address) {
    return new PeerConfig(id, address, PeerOptions.DEFAULT);
  }
}
