package io.quorate.fabric.server;

import io.quorate.spi.StreamService;

/** A connection that its server can also end as real servers do, with an error for the client. */
public interface ResettableConnection extends StreamService.Connection {

  /** What was sent leaves for the client, and then a reset does. Further input is discarded. */
  void reset();
}
