package io.quorate.hosts.feed;

import io.quorate.fabric.Host;
import io.quorate.hosts.site.Site;
import java.util.ArrayDeque;

/** The switch's port to one host, with the frames that the port has refused so far. */
public final class HostPort {

  /** A refused frame is offered again after this time. */
  public static final long RETRY_NS = Site.MS;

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
  public void add(byte[] frame, long identification) {
    unsent.addAll(site.fitted(frame, identification));
  }

  /** Sends the queued frames; false if the port has refused one. */
  public boolean flush() {
    for (; !unsent.isEmpty(); unsent.remove()) {
      if (!site.output.toHost(host, unsent.element())) {
        return false;
      }
      sentNs = site.nowNs();
    }
    return true;
  }

  /** A frame has left by the fast path. */
  public void noteSent() {
    sentNs = site.nowNs();
  }

  public boolean isFull() {
    return !unsent.isEmpty();
  }

  public void clear() {
    unsent.clear();
  }

  /** When the last frame left. */
  public long sentNs() {
    return sentNs;
  }
}
