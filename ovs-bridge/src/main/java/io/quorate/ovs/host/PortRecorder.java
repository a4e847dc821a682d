package io.quorate.ovs.host;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.traffic.Datagram;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortState;
import io.quorate.ovs.port.UdpTap;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the service's datagrams at the switch ports of clients, on a thread of its own. A record
 * never has a gap: when a frame may have been missed, recording ends.
 */
public final class PortRecorder implements AutoCloseable {
  private static final int DATAGRAMS_MAX = 1_000_000;
  private static final long BYTES_MAX = 128 << 20;
  private static final long LOOK_NS = 20_000_000;

  private final Service service;
  private final UdpTap tap;
  private final PcapngWriter capture;
  private final int capturePort;
  private final Reassembly fragments = new Reassembly();
  private final List<Datagram> datagrams = new ArrayList<>();
  private final Thread thread;
  private final long begunNs = System.nanoTime();
  private volatile boolean stopping;
  private volatile String blindness = "";
  private long latestNs;
  private long bytes;
  private String cut = "";
  private boolean lost;

  /**
   * Starts recording.
   *
   * @param captureFile gets the clients' datagrams as pcapng
   */
  public PortRecorder(AttachedFabric attached, Path captureFile) throws IOException {
    service = attached.fabric().service();
    List<UdpTap.Rule> rules = new ArrayList<>();
    for (Host host : attached.fabric().hosts()) {
      int port = attached.links().portOf(host.name()).index();
      if (host.role() == Host.Role.CLIENT) {
        rules.add(new UdpTap.Rule(port, false, service.ipv4()));
        rules.add(new UdpTap.Rule(port, true, host.ipv4()));
      }
    }
    tap =
        NetworkNamespace.callIn(
            attached.switchNamespace(), () -> new UdpTap(service.udpPort(), rules));
    capture = PcapngWriter.create(captureFile, attached.fabric().name());
    capturePort = capture.addPort("clients", "the switch ports of the client hosts");
    thread = Thread.ofPlatform().daemon().name("port recorder").start(this::record);
  }

  private void record() {
    for (boolean more = true; more && !lost; ) {
      boolean last = stopping;
      List<byte[]> frames = tap.receive(last ? 0 : LOOK_NS);
      if (tap.hasLost()) {
        lost = true;
        end("packets arrived faster than they could be recorded");
      } else {
        frames.forEach(this::arrived);
      }
      more = !last || (!frames.isEmpty() && cut.isEmpty());
    }
  }

  private void arrived(byte[] frame) {
    int ip = Ipv4.at(frame);
    byte[] whole =
        ip >= 0 && Ipv4.isFragment(frame, ip) ? fragments.add(frame, ip, System.nanoTime()) : frame;
    if (whole != null) {
      record(whole, ip);
    }
  }

  private void record(byte[] frame, int ip) {
    int udp = ip < 0 ? -1 : Udp.at(frame, ip);
    if (udp < 0 || !Udp.isIntact(frame, ip, udp)) {
      return; // Neither the switches nor the hosts accept it.
    }
    int source = Ipv4.source(frame, ip);
    int destination = Ipv4.destination(frame, ip);
    int sourcePort = Udp.sourcePort(frame, udp);
    int destinationPort = Udp.destinationPort(frame, udp);
    byte[] payload = Udp.payload(frame, udp);
    if (destination == service.ipv4() && destinationPort == service.udpPort()) {
      add(true, Ipv4Address.format(source) + ":" + sourcePort, payload, frame);
    } else if (source == service.ipv4() && sourcePort == service.udpPort()) {
      add(false, Ipv4Address.format(destination) + ":" + destinationPort, payload, frame);
    }
  }

  private void add(boolean request, String socket, byte[] payload, byte[] frame) {
    bytes += payload.length;
    if (datagrams.size() == DATAGRAMS_MAX || bytes > BYTES_MAX) {
      end("a history holds at most 1,000,000 datagrams and 128 MiB");
    }
    end(blindness);
    if (cut.isEmpty()) {
      latestNs = Math.max(latestNs + 1, System.nanoTime());
      datagrams.add(
          new Datagram(
              request, socket, latestNs, new String(payload, StandardCharsets.ISO_8859_1)));
      try {
        capture.frame(
            capturePort,
            latestNs - begunNs,
            request ? PcapngWriter.Direction.INBOUND : PcapngWriter.Direction.OUTBOUND,
            frame,
            "");
      } catch (UncheckedIOException e) {
        end("the capture cannot be written: " + e.getMessage());
      }
    }
  }

  private void end(String reason) {
    cut = cut.isEmpty() ? reason : cut;
  }

  /**
   * From now on some client cannot be observed, so the next datagram ends the record. Thread-safe.
   */
  public void blind(String reason) {
    blindness = reason;
  }

  /** The state of an interface beside the switches; for one thread at a time. */
  public PortState state(NetworkInterface port) {
    return tap.state(port.index());
  }

  /**
   * What was recorded of the clients.
   *
   * @param cut why later datagrams are missing; empty if none are
   */
  public record Recorded(List<Datagram> datagrams, String cut) {}

  /** Records what is still queued, and stops. */
  public Recorded stop() {
    stopping = true;
    Wait.until("the recorder did not stop", () -> !thread.isAlive());
    return new Recorded(datagrams, cut);
  }

  @Override
  public void close() throws IOException {
    var _ = stop();
    tap.close();

    capture.close();
  }
}
