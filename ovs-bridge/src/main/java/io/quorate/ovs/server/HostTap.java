package io.quorate.ovs.server;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.PortState;
import io.quorate.ovs.port.PortStatistics;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.port.Reception;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Logs the datagrams for a user's server from a raw port on its host, on a thread of its own. */
final class HostTap {

  private static final long LOOK_NS = 1_000_000_000;
  private static final int BUFFER_BYTES = 32 << 20;

  /** An Ethernet header with a VLAN tag. */
  private static final int FRAME_HEADER_BYTES = 18;

  private final ServicePort of;
  private final DatagramLog log;
  private final @Nullable SteppedLog steps;
  private final RawPort frames;
  private final Reassembly fragments = new Reassembly();
  private final Queue<Runnable> whenDrained = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private long missed;

  HostTap(Path namespace, ServicePort of, DatagramLog log, boolean getsSteps) {
    this.steps = getsSteps ? new SteppedLog(log) : null;
    this.of = of;
    this.log = log;
    this.frames = NetworkNamespace.callIn(namespace, () -> open(of.host()));
    Thread.ofPlatform().daemon().name("tap " + of.host().name()).start(this::record);
  }

  private static RawPort open(Host host) {
    String address = Ipv4Address.format(host.ipv4());
    try {
      NetworkInterface device = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address));
      if (device == null) {
        throw new TopologyException(host.name() + " has no interface with the address " + address);
      }
      int frameBytes = device.getMTU() + FRAME_HEADER_BYTES;
      return RawPorts.open(
          PortKind.FFM,
          device.getName(),
          new PortOptions(
              Reception.MESSAGES,
              BUFFER_BYTES,
              Math.clamp(frameBytes, PortOptions.defaults().frameBytesMax(), 65_550),
              List.of(Ethernet.TYPE_IPV4),
              false,
              1));
    } catch (SocketException e) {
      throw new TopologyException("cannot read the interfaces of " + host.name() + ": " + e, e);
    }
  }

  /** Empties the log, after all that has arrived so far. */
  void clear(boolean loaded) {
    CompletableFuture<Void> cleared = new CompletableFuture<>();
    whenDrained.add(() -> {
      log.clear(loaded);
      if (steps != null) {
        steps.cleared(loaded);
      }
      cleared.complete(null);
    });
    synchronized (this) {
      if (!ended.isDone()) {
        frames.wakeUp();
      }
    }
    var _ = CompletableFuture.anyOf(cleared, ended).join();
  }

  private void record() {
    FrameHandler handler =
        (memory, offset, length, _) -> received(FrameHandler.copy(memory, offset, length));
    while (!log.isGivenUp()) {
      Runnable waiting = whenDrained.peek();
      if (frames.receive(waiting == null ? LOOK_NS : 0, handler) > 0) {
        checkForGaps();
      } else if (waiting != null) {
        whenDrained.remove().run();
      } else if (frames.state() == PortState.GONE) {
        Wait.sleep(100);
      }
    }
    synchronized (this) {
      ended.complete(null);
      frames.close();
    }
  }

  private void checkForGaps() {
    PortStatistics counted = frames.statistics();
    if (counted.kernelDrops() + counted.truncated() > missed) {
      missed = counted.kernelDrops() + counted.truncated();
      log.end("packets arrived faster than they could be recorded");
    }
  }

  private void received(byte[] part) {
    int ip = Ipv4.at(part);
    if (ip < 0 || Ipv4.destination(part, ip) != of.host().ipv4()) {
      return;
    }
    if (!Ipv4.checksumVerifies(part, ip) || Ethernet.destination(part) != of.host().mac()) {
      return; // The host's kernel drops it.
    }
    byte[] frame = Ipv4.isFragment(part, ip) ? fragments.add(part, ip, System.nanoTime()) : part;
    int udp = frame == null ? -1 : Udp.at(frame, ip);
    if (frame != null
        && udp >= 0
        && Udp.destinationPort(frame, udp) == of.port()
        && Udp.isIntact(frame, ip, udp)) {
      byte[] payload = Udp.payload(frame, udp);
      if (steps == null) {
        log.received(Ipv4.source(frame, ip), Udp.sourcePort(frame, udp), payload);
      } else {
        steps.received(payload);
      }
    }
  }
}
