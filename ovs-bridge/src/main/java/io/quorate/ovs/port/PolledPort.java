package io.quorate.ovs.port;

import org.jspecify.annotations.Nullable;

/** The part of a port that a {@link Poller} drives. */
abstract sealed class PolledPort implements RawPort permits PacketPort, PcapPort {

  /** Polling interval for an interface that is down or reports no state changes. */
  static final long LOOK_NS = 20_000_000;

  final RawPortCounters counters = new RawPortCounters();
  final PollSet waits = new PollSet();
  private volatile @Nullable PollSet pollers;
  private PortState seen = PortState.UP;

  /** Whether {@link #take} finds frames, as far as can be told without a system call. */
  abstract boolean ready();

  /** Delivers state changes and one batch of frames. */
  abstract int take(FrameHandler handler);

  /** As {@link #take}, after a wait that has found these events of the port's socket. */
  abstract int afterWait(int events, FrameHandler handler);

  /** The socket to wait for; −1 for none. */
  abstract int descriptor();

  /** Whether the interface's state must be polled. */
  abstract boolean looks();

  /** The state that was last reported to {@link FrameHandler#changed}. */
  PortState seen() {
    return seen;
  }

  /** Reports a change of the interface's state. */
  void look(FrameHandler handler) {
    PortState now = seen == PortState.GONE ? seen : state();
    if (now != seen) {
      seen = now;
      handler.changed(now);
    }
  }

  /** From now on a poller waits for the port; null if none does. */
  void joins(@Nullable PollSet poller) {
    pollers = poller;
  }

  @Override
  public void wakeUp() {
    PollSet poller = pollers;
    (poller != null ? poller : waits).signal();
  }
}
