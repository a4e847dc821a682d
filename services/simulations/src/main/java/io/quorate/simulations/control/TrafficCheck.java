package io.quorate.simulations.control;

import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.run.Figure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Knows who has sent each datagram and who owns each MAC address, and so checks every frame. */
final class TrafficCheck {
  /** The UDP ports that rules name. */
  static final List<Integer> PORTS = List.of(80, 443);

  private static final long MARK = 0x7175_6f72_6174_6521L;
  private static final int PAYLOAD_BYTES = Long.BYTES + Integer.BYTES;

  /** A request, or the answer to one. */
  static final class Datagram {
    final TenantEndpoint sender;
    final Set<TenantEndpoint> receivers = new LinkedHashSet<>();

    /** Those whose answers have come back. */
    final Set<TenantEndpoint> answerers = new LinkedHashSet<>();

    private final @Nullable Datagram request;

    private Datagram(TenantEndpoint sender, @Nullable Datagram request) {
      this.sender = sender;
      this.request = request;
    }
  }

  private final RunScope scope;
  private final CommitLog log;
  private final List<Datagram> datagrams = new ArrayList<>();

  /** All ports that tenants' networks have ever had, by MAC address. */
  private final Map<Long, StoredObject> ports = new TreeMap<>();

  TrafficCheck(RunScope scope, CommitLog log) {
    this.scope = scope;
    this.log = log;
    log.watch(commit -> log.written(commit, "ports").forEach(this::remember));
  }

  private void remember(StoredObject port) {
    log.find("networks", port.text("network_id"))
        .filter(network -> !network.flag("router:external"))
        .ifPresent(network -> ports.put(MacAddress.parse(port.text("mac_address")), network));
  }

  Datagram send(TenantEndpoint from, int sourcePort, int address, int port) {
    Datagram request = new Datagram(from, null);
    from.stack.send(sourcePort, address, port, register(request));
    return request;
  }

  private byte[] register(Datagram datagram) {
    datagrams.add(datagram);
    return ByteBuffer.allocate(PAYLOAD_BYTES).putLong(MARK).putInt(datagrams.size() - 1).array();
  }

  @Nullable Datagram datagramIn(byte[] frame) {
    int udp = Udp.at(frame);
    if (udp < 0 || Udp.length(frame, udp) != Udp.BYTES + PAYLOAD_BYTES) {
      return null;
    }
    ByteBuffer payload = ByteBuffer.wrap(Udp.payload(frame, udp));
    return payload.getLong() == MARK ? datagrams.get(payload.getInt()) : null;
  }

  /** A host has accepted a datagram. Returns the payload of its answer, if it needs one. */
  byte @Nullable [] received(TenantEndpoint at, Datagram datagram) {
    Datagram request = datagram.request;
    if (request == null) {
      datagram.receivers.add(at);
      return register(new Datagram(at, datagram));
    }
    if (request.sender.equals(at)) {
      request.answerers.add(datagram.sender);
    }
    return null;
  }

  /** Any frame has reached a guest's cable. Only the outside may talk to every tenant. */
  void check(TenantEndpoint guest, byte[] frame) {
    scope.count(Figure.GUEST_FRAMES);
    Datagram datagram = datagramIn(frame);
    StoredObject network = ports.get(Ethernet.source(frame));
    if (datagram != null
        && !datagram.sender.tenant().equals(guest.tenant())
        && !datagram.sender.tenant().equals(PhysicalNetwork.OUTSIDE)) {
      crossed(guest, frame, datagram.sender.name(), datagram.sender.tenant());
    } else if (network != null && !network.is("project_id", guest.tenant())) {
      crossed(guest, frame, "network " + network, network.text("project_id"));
    }
  }

  private void crossed(TenantEndpoint guest, byte[] frame, String origin, String tenant) {
    scope.violated(
        ControlInvariant.TENANTS_APART,
        "%s of tenant %s got a frame from %s of tenant %s: %s",
        guest,
        guest.tenant(),
        origin,
        tenant,
        PacketText.of(frame));
  }
}
