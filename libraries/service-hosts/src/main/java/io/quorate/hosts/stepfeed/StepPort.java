package io.quorate.hosts.stepfeed;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.feed.HostPort;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.CheckedStep;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends steps to one host. They come from the service's address, for which the switch answers ARP.
 */
final class StepPort {

  private final Site site;
  private final Host host;
  private final HostPort port;
  private final List<byte[]> added = new ArrayList<>();

  /** For steps in fragments; it begins where a former process is unlikely to have ended. */
  private long identification;

  StepPort(Site site, Host host, HostPort port) {
    this.site = site;
    this.host = host;
    this.port = port;
    this.identification = site.nowNs() / Site.MS;
  }

  void add(Step step) {
    added.add(step.encode());
  }

  /**
   * Queues a request or clock tick for the host. A message that needs IP fragments gets a CRC, if
   * the log's version of deterministic mode supports CRCs.
   */
  void add(Step step, int revision) {
    byte[] bytes = step.encode();
    boolean needsChecksum = bytes.length > unfragmentedBytes() && revision >= Revision.LONG_ENTRIES;
    added.add(needsChecksum ? CheckedStep.wrap(bytes) : bytes);
  }

  private int unfragmentedBytes() {
    return site.fabric.mtuBytes() - Ipv4.HEADER_BYTES - Udp.BYTES;
  }

  /** Sends the steps, in as few datagrams as they need; false if the port has refused a frame. */
  boolean flush() {
    Service service = site.fabric.service();
    int udp = service.udpPort();
    // Requests share a datagram only up to the size of one frame. A shared datagram has no CRC, so
    // it must not be fragmented.
    for (byte[] datagram : added.isEmpty() ? added : Bundle.join(added, unfragmentedBytes())) {
      byte[] frame =
          Udp.frame(host.mac(), service.mac(), service.ipv4(), host.ipv4(), udp, udp, datagram);
      port.add(frame, ++identification);
    }
    added.clear();
    return port.flush();
  }

  /** Drops the frames that the port has refused. */
  void clear() {
    port.clear();
  }
}
