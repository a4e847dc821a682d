package io.quorate.fabric.hosts.supervision;

/**
 * The stages that a host passes through as its server is started, sent the log and replaced. The
 * package's documentation has the diagram.
 */
enum Phase {
  /** The server, once it listens, has had no request. */
  EMPTY(0),
  /** The stage in which the server is sent the log: first any replay, and then new requests. */
  FED(1),
  /** The server's state is wrong or unknown, so the host needs a new server. */
  WRONG(2),
  /** The host stays out of service, because a restart would not help or might lose writes. */
  KEPT(3),
  /**
   * The server is loading a saved state. On disk this stage is recorded as "needs a new server", so
   * the server is replaced if the switch restarts during the load.
   */
  LOADING(2);

  /** The number that represents this stage of a host on disk, across restarts of the switch. */
  final int stored;

  Phase(int stored) {
    this.stored = stored;
  }

  static Phase ofRegister(long stored) {
    return values()[(int) stored];
  }
}
