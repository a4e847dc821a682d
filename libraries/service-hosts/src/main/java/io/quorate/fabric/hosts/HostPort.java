package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import java.util.ArrayDeque;

/** The switch's port to one host, with the frames that the port has refused so far. */
final class HostPort {

  /** A refused frame is offered again after this time. */
  static final long RETRY_NS = Site.MS;

  private final Site site;
  private final Host host;
  private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
  private long sentNs;

  HostPort(Site site, Host host) {
    this.site = site;
    this.host = host;
    this.sentNs = site.nowNs();
  }

  /** Queues a frame. A frame that is too long becomes fragments with this identification. */
  void add(byte[] frame, long identification) {
    unsent.addAll(site.fitted(frame, identification));
  }

  /** Sends the queued frames; false if the port has refused one. */
  boolean flush() {
    for (; !unsent.isEmpty(); unsent.remove()) {
      if (!site.output.toHost(host, unsent.element())) {
        return false;
      }
      sentNs = site.nowNs();
    }
    return true;
  }

  boolean isFull() {
    return !unsent.isEmpty();
  }

  void clear() {
    unsent.clear();
  }

  /** When the last frame left. */
  long sentNs() {
    return sentNs;
  }
}
