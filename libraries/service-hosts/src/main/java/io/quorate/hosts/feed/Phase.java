package io.quorate.hosts.feed;

import java.util.stream.Stream;

/** The stages of a host. The package {@code supervision} has the diagram. */
public enum Phase {
  /** The server, once it listens, has had no request. */
  EMPTY(0),
  /** The server is sent the log: first any replay, and then new requests. */
  FED(1),
  /** The server's state is wrong or unknown, so the host needs a new server. */
  WRONG(2),
  /** The host stays out of service, because a restart would not help or might lose writes. */
  KEPT(3),
  /** The server loads a saved state. If the switch restarts meanwhile, the server is replaced. */
  LOADING(2);

  /** The number that the switch's registers hold. */
  public final int stored;

  Phase(int stored) {
    this.stored = stored;
  }

  /** Returns the first stage with this number. */
  public static Phase ofStored(long stored) {
    return Stream.of(values()).filter(each -> each.stored == stored).findFirst().orElseThrow();
  }

  public boolean mayBecome(Phase next) {
    return switch (next) {
      case EMPTY -> this == WRONG || this == EMPTY;
      case LOADING -> this == EMPTY;
      case FED -> this != FED;
      case KEPT -> this == FED || this == WRONG;
      case WRONG -> true;
    };
  }
}
