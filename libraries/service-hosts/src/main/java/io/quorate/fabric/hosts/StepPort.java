package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Udp;
import java.util.ArrayDeque;

/**
 * Sends steps to one host. They come from the service's address, for which the switch answers ARP.
 */
final class StepPort {

  private final Site site;
  private final Host host;

  /** The frames that the host's port has yet to take. */
  private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();

  private long sentNs;

  StepPort(Site site, Host host) {
    this.site = site;
    this.host = host;
    this.sentNs = site.nowNs();
  }

  void add(Step step) {
    Service service = site.fabric.service();
    int port = service.udpPort();
    byte[] frame =
        Udp.frame(
            host.mac(), service.mac(), service.ipv4(), host.ipv4(), port, port, step.encode());
    unsent.addAll(site.fitted(frame, step.number()));
  }

  /** False if the port has refused a frame. */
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
