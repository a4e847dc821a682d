package io.quorate.sim;

import java.util.List;

/**
 * The process behind a {@link ServedPort}. Its state is what it has handled, so it can be saved.
 */
public sealed interface SimulatedServer permits PlainServer, ClockedServer {

  /** What a request has made of the process. */
  enum Fate {
    RUNS,
    HANGS,
    ENDS
  }

  default Fate fate() {
    return Fate.RUNS;
  }

  /** Handles a datagram, and returns those for its sender. */
  List<byte[]> received(int sourceIp, int sourcePort, byte[] payload);

  /** The requests or steps that it has handled, or has in its loaded state. */
  long count();

  byte[] save();

  /** False if the server cannot take a state now. */
  boolean load(byte[] saved);

  /** A new process that has this one's service, as if from its files. */
  SimulatedServer successor();
}
