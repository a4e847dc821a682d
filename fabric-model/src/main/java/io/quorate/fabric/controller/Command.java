package io.quorate.fabric.controller;

import io.quorate.fabric.flow.TunnelKey;

/** What a switch must do after the updates of an event; see {@link Controller#enableCommands}. */
public sealed interface Command {

  String switchName();

  /** Process a frame from this table on, as if it had arrived on this port. */
  @SuppressWarnings("ArrayRecordComponent")
  record Resubmit(String switchName, int inPort, TunnelKey tunnel, int table, byte[] frame)
      implements Command {}

  /** Remove the tracked connections of a conntrack zone. */
  record FlushZone(String switchName, int zone) implements Command {}
}
