package io.quorate.hosts.driver;

/**
 * How a service is kept alive over a long time.
 *
 * @param skips false if only the operator may skip a request that ends the servers
 * @param stepTimeoutNs a server that takes longer for one step counts as hung
 */
public record Upkeep(Storage storage, boolean skips, long stepTimeoutNs) {

  public static final Upkeep DEFAULT = new Upkeep(Storage.MEMORY, true, 60_000_000_000L);

  /** Where the packet log is stored, which decides when old entries may be deleted. */
  public enum Storage {
    /** The log does not outlast its machine's power. */
    MEMORY,
    /** The log overflows at its size only if the servers cannot be saved. */
    LIMITED_DISK,
    /** The log never overflows. */
    DISK
  }

  public boolean isOnDisk() {
    return storage != Storage.MEMORY;
  }

  public Upkeep on(Storage other) {
    return new Upkeep(other, skips, stepTimeoutNs);
  }
}
