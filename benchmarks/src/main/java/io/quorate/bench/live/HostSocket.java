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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Carries the frames of a member on an end host to other members' hosts and to clients. */
sealed interface HostSocket {

  void send(byte[] frame);

  void flush();

  /** The hosts by the destinations that frames have. */
  private static Map<Long, Host> destinations(Fabric fabric) {
    Map<Long, Host> hosts = new HashMap<>();
    fabric.hosts().forEach(host -> hosts.put(host.mac(), host));
    List<Host> members = EndHosts.members(fabric);
    for (int node = 1; node <= members.size(); node++) {
      hosts.put(Addressing.ofNode(fabric.group().id(), node), members.get(node - 1));
    }
    return hosts;
  }

  /** As a switch process does it: a ring, a shared loop, and messages that share frames. */
  final class Raw implements HostSocket {
    private final Map<Long, Host> hosts;
    private final Coalescer coalescer;
    private final RawPort port =
        RawPorts.open(
            PortKind.FFM,
            LiveNames.HOST_INTERFACE,
            PortOptions.defaults()
                .with(Reception.FRAME_RING)
                .withEtherTypes(List.of(ClientCodec.InRawFrames.TYPE)));

    Raw(Fabric fabric) {
      this.hosts = destinations(fabric);
      this.coalescer = new Coalescer(fabric.mtuBytes() - Ethernet.HEADER_BYTES, this::wrap);
    }

    /** Runs a member in the loop, until it fails. */
    CompletableFuture<Void> serve(PortLoop loop, HostMember member) {
      return loop.add(
          port,
          new PortLoop.Task() {
            @Override
            public void frame(MemorySegment memory, long offset, int length, long timestampNs) {
              int header = Ethernet.HEADER_BYTES;
              coalescer.receive(
                  FrameHandler.copy(memory, offset + header, length - header), member::step);
            }

            @Override
            public long turn() {
              return member.turn();
            }
          });
    }

    @Override
    public void send(byte[] frame) {
      coalescer.send(frame);
    }

    private void wrap(byte[] frame, int length) {
      long to = Objects.requireNonNull(hosts.get(Ethernet.destination(frame))).mac();
      byte[] wrapped = ClientCodec.InRawFrames.wrap(to, port.macAddress(), frame);
      port.send(wrapped, Ethernet.HEADER_BYTES + length);
    }

    @Override
    public void flush() {
      coalescer.flush();
      port.flush();
    }
  }

  /** As an ordinary program does it: a datagram for each frame. */
  final class Datagrams implements HostSocket {
    private static final int BATCH = 64;
    private static final int BUFFER_BYTES = 4 << 20;

    private final Map<Long, InetSocketAddress> addresses = new HashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(2_048);
    private final List<byte[]> unsent = new ArrayList<>();
    private final DatagramChannel channel;
    private final Selector selector;

    Datagrams(Fabric fabric, int port) {
      destinations(fabric)
          .forEach(
              (mac, host) ->
                  addresses.put(
                      mac,
                      new InetSocketAddress(
                          host.ip(), mac == host.mac() ? ClientCodec.CLIENT_PORT : port)));
      try {
        channel = DatagramChannel.open(StandardProtocolFamily.INET);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
        selector = Selector.open();
        channel.bind(new InetSocketAddress(port)).configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Waits for frames, and hands on a batch of them. */
    void receive(long timeoutNs, Consumer<byte[]> handler) {
      try {
        selector.select(_ -> {}, Math.max(1, timeoutNs / 1_000_000));
        for (int i = 0; i < BATCH && channel.receive(buffer.clear()) != null; i++) {
          byte[] frame = new byte[buffer.flip().remaining()];
          buffer.get(frame);
          handler.accept(frame);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void send(byte[] frame) {
      unsent.add(frame);
    }

    @Override
    public void flush() {
      try {
        for (byte[] frame : unsent) {
          channel.send(
              buffer.clear().put(frame).flip(), addresses.get(Ethernet.destination(frame)));
        }
        unsent.clear();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
