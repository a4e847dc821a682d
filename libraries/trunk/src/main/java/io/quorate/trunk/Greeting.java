package io.quorate.trunk;

import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.Hello;

/** A peer's HELLO frame that passed all checks, and the application version agreed by it. */
record Greeting(FrameHeader header, Hello hello, int applicationVersion) {

  int peer() {
    return header.source();
  }
}
