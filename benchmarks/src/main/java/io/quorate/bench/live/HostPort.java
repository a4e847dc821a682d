package io.quorate.bench.live;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchcontrol.Coalescer;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.port.Reception;
import io.quorate.ovs.topology.LiveNames;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Carries the frames of a service on an end host as a switch's process does: through a ring, in a
 * shared loop, and with messages that share frames.
 */
final class HostPort {

  /** The hosts by the destinations that frames have. */
  private final Map<Long, Host> hosts = new HashMap<>();

  private final Coalescer coalescer;
  private final RawPort port =
      RawPorts.open(
          PortKind.FFM,
          LiveNames.HOST_INTERFACE,
          PortOptions.defaults()
              .with(Reception.FRAME_RING)
              .withEtherTypes(List.of(ClientCodec.InRawFrames.TYPE)));

  /** Opens the interface of the calling thread's network namespace. */
  HostPort(Fabric fabric) {
    fabric.hosts().forEach(host -> hosts.put(host.mac(), host));
    List<Host> members = EndHosts.members(fabric);
    for (int node = 1; node <= members.size(); node++) {
      hosts.put(Addressing.ofNode(fabric.group().id(), node), members.get(node - 1));
    }
    this.coalescer = new Coalescer(fabric.mtuBytes() - Ethernet.HEADER_BYTES, this::wrap);
  }

  /**
   * Runs a service in the loop, until it fails.
   *
   * @param endsTurn follows each batch of messages, and returns the time of the next turn
   */
  CompletableFuture<Void> serve(PortLoop loop, Consumer<byte[]> service, LongSupplier endsTurn) {
    return loop.add(
        port,
        new PortLoop.Task() {
          @Override
          public void frame(MemorySegment memory, long offset, int length, long timestampNs) {
            int header = Ethernet.HEADER_BYTES;
            coalescer.receive(FrameHandler.copy(memory, offset + header, length - header), service);
          }

          @Override
          public long turn() {
            long dueNs = endsTurn.getAsLong();
            coalescer.flush();
            port.flush();
            return dueNs;
          }
        });
  }

  void send(byte[] frame) {
    coalescer.send(frame);
  }

  private void wrap(byte[] frame, int length) {
    long to = Objects.requireNonNull(hosts.get(Ethernet.destination(frame))).mac();
    port.send(
        ClientCodec.InRawFrames.wrap(to, port.macAddress(), frame, length),
        Ethernet.HEADER_BYTES + length);
  }
}
