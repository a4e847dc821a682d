package io.quorate.fabric.hosts.supervision;

/** The states of a host's life. The package's documentation has the diagram. */
enum Phase {
  /** The server, once it listens, has had no request. */
  EMPTY(0),
  /** The server gets the log: first the replay, if there is one, and then new requests. */
  FED(1),
  /** The server's state is wrong or unknown, so the host needs a new server. */
  WRONG(2),
  /** The host stays out of service, because a restart would not help or might lose writes. */
  KEPT(3),
  /**
   * The server is being given a saved state. A switch that restarts takes it for {@link #WRONG}.
   */
  LOADING(2);

  /** The value in the host's register. */
  final int stored;

  Phase(int stored) {
    this.stored = stored;
  }

  static Phase ofRegister(long stored) {
    return values()[(int) stored];
  }
}
