package io.quorate.node;

import io.quorate.fabric.nodes.SimulatedLoop;
import io.quorate.fabric.nodes.SimulatedTransport;
import io.quorate.node.spi.Transport;
import io.quorate.trunk.config.Address;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Loses and reorders the frames of a simulated transport, as {@link Transport} allows. */
final class UnreliableTransport implements Transport, Transport.Listener {

  final SimulatedTransport connections;
  final SimulatedLoop loop;
  private final BiPredicate<Integer, NodeFrame> isLost;
  private final LongSupplier delayNs;
  private @Nullable Listener node;

  UnreliableTransport(
      SimulatedTransport connections,
      SimulatedLoop loop,
      BiPredicate<Integer, NodeFrame> isLost,
      LongSupplier delayNs) {
    this.connections = connections;
    this.loop = loop;
    this.isLost = isLost;
    this.delayNs = delayNs;
  }

  @Override
  public void send(int peer, byte[] frame, int length) {
    if (!isLost.test(
        peer, FrameCodec.decode(Arrays.copyOf(frame, length), Formats.NEWEST).frame())) {
      connections.send(peer, frame, length);
    }
  }

  @Override
  public void received(int peer, byte[] frame) {
    loop.after(delayNs.getAsLong(), () -> Objects.requireNonNull(node).received(peer, frame));
  }

  @Override
  public void start(Listener listener) {
    node = listener;
    connections.start(this);
  }

  @Override
  public void up(int peer, int format) {
    loop.execute(() -> Objects.requireNonNull(node).up(peer, format));
  }

  @Override
  public void down(int peer) {
    loop.execute(() -> Objects.requireNonNull(node).down(peer));
  }

  @Override
  public Address address() {
    return connections.address();
  }

  @Override
  public void flush() {
    connections.flush();
  }

  @Override
  public boolean isWritable(int peer) {
    return connections.isWritable(peer);
  }

  @Override
  public void putPeer(int peer, Address address) {
    connections.putPeer(peer, address);
  }

  @Override
  public void removePeer(int peer) {
    connections.removePeer(peer);
  }
}
