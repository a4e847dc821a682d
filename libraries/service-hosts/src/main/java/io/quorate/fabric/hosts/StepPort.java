package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends steps to one host. They come from the service's address, for which the switch answers ARP.
 */
final class StepPort {

  private final Site site;
  private final Host host;

  /** The frames that the host's port has yet to take. */
  private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();

  private final List<byte[]> added = new ArrayList<>();
  private long sentNs;

  /** For steps in fragments; it begins where a former process is unlikely to have ended. */
  private long identification;

  StepPort(Site site, Host host) {
    this.site = site;
    this.host = host;
    this.sentNs = site.nowNs();
    this.identification = sentNs / Site.MS;
  }

  void add(Step step) {
    added.add(step.encode());
  }

  /** Sends the steps, in as few datagrams as they need; false if the port has refused a frame. */
  boolean flush() {
    Service service = site.fabric.service();
    int port = service.udpPort();
    // A bundle fits one frame, because damage in two fragments can cancel out in UDP's checksum.
    int most = site.fabric.mtuBytes() - Ipv4.HEADER_BYTES - Udp.BYTES;
    for (byte[] datagram : added.isEmpty() ? added : Bundle.join(added, most)) {
      byte[] frame =
          Udp.frame(host.mac(), service.mac(), service.ipv4(), host.ipv4(), port, port, datagram);
      unsent.addAll(site.fitted(frame, ++identification));
    }
    added.clear();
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
