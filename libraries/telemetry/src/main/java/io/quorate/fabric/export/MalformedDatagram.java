package io.quorate.fabric.export;

/** Aborts the decoding of a datagram. It has no stack trace, so that bad input stays cheap. */
final class MalformedDatagram extends RuntimeException {
  MalformedDatagram() {
    super(null, null, false, false);
  }
}
