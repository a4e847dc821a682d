package io.quorate.trunk;

import java.util.concurrent.atomic.AtomicLong;

/** The counters of a peer, which outlive its connections. Any thread may read them. */
final class PeerCounters {

  final AtomicLong connections = new AtomicLong();
  final AtomicLong acknowledged = new AtomicLong();
  final AtomicLong refused = new AtomicLong();
  final AtomicLong dropped = new AtomicLong();

  // Only the event loop writes these.
  volatile Traffic sent = Traffic.NONE;
  volatile Traffic received = Traffic.NONE;
  volatile int processId;
}
