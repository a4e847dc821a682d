package io.quorate.node;

import io.quorate.node.engine.Formats;
import io.quorate.node.peers.FrameCodec;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.spi.Parcel;
import io.quorate.node.spi.Transport;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.sim.nodes.SimulatedTransport;
import io.quorate.trunk.config.Address;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Loses and reorders the frames of a simulated transport, as {@link Transport} allows. */
final class UnreliableTransport implements Transport, Transport.Listener {
  Consumer<byte[]> onLoss = _ -> {};

  final SimulatedTransport connections;
  final SimulatedLoop loop;
  private final Transport paced;
  private final BiPredicate<Integer, NodeFrame> isLost;
  private final LongSupplier delayNs;
  private final Map<Integer, Integer> linkChanges = new TreeMap<>();
  private @Nullable Listener node;
  long receivedBytes;

  UnreliableTransport(
      SimulatedTransport connections,
      SimulatedLoop loop,
      BiPredicate<Integer, NodeFrame> isLost,
      LongSupplier delayNs) {
    this.connections = connections;
    this.paced = connections.paced();
    this.loop = loop;
    this.isLost = isLost;
    this.delayNs = delayNs;
  }

  @Override
  public void send(int peer, byte[] frame, int length) {
    if (passes(peer, frame, length)) {
      paced.send(peer, frame, length);
    }
  }

  @Override
  public void sendBulk(int peer, Parcel parcel, byte[] frame, int length) {
    if (passes(peer, frame, length)) {
      paced.sendBulk(peer, parcel, frame, length);
    }
  }

  private boolean passes(int peer, byte[] frame, int length) {
    byte[] bytes = Arrays.copyOf(frame, length);
    if (!isLost.test(peer, FrameCodec.decode(bytes, Formats.NEWEST).frame())) {
      return true;
    }
    onLoss.accept(bytes);
    return false;
  }

  @Override
  public boolean isUnderWay(int peer, Parcel parcel) {
    return paced.isUnderWay(peer, parcel);
  }

  @Override
  public boolean isSending(int peer, long lane) {
    return paced.isSending(peer, lane);
  }

  @Override
  public boolean isReceiving(int peer, long lane) {
    return paced.isReceiving(peer, lane);
  }

  @Override
  public void received(int peer, byte[] frame) {
    receivedBytes += frame.length;
    int connection = linkChanges.getOrDefault(peer, 0);
    loop.after(
        delayNs.getAsLong(),
        () -> {
          if (connection == linkChanges.getOrDefault(peer, 0)) {
            Objects.requireNonNull(node).received(peer, frame);
          }
        });
  }

  @Override
  public void start(Listener listener) {
    node = listener;
    paced.start(this);
  }

  @Override
  public void up(int peer, int format) {
    linkChanges.merge(peer, 1, Integer::sum);
    loop.execute(() -> Objects.requireNonNull(node).up(peer, format));
  }

  @Override
  public void down(int peer) {
    linkChanges.merge(peer, 1, Integer::sum);
    loop.execute(() -> Objects.requireNonNull(node).down(peer));
  }

  @Override
  public Address address() {
    return paced.address();
  }

  @Override
  public void flush() {
    paced.flush();
  }

  @Override
  public boolean isWritable(int peer) {
    return paced.isWritable(peer);
  }

  @Override
  public void putPeer(int peer, Address address) {
    paced.putPeer(peer, address);
  }

  @Override
  public void removePeer(int peer) {
    paced.removePeer(peer);
  }

  @Override
  public boolean verify(int peer) {
    return paced.verify(peer);
  }

  @Override
  public void reject(int peer, String reason) {
    paced.reject(peer, reason);
  }
}
