package io.quorate.node.link;

import io.quorate.node.spi.EventLoop;
import io.quorate.node.spi.Parcel;
import io.quorate.node.spi.Transport;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.TrunkLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets short frames overtake bulk data, and knows which bulk data is still on its way. Frames for a
 * peer whose format has no {@link LinkFrames} pass through as they come.
 */
public final class PacedTransport implements Transport {

  private static final int FIRST_FORMAT = 3;

  private record Ends(BulkSender out, BulkReceiver in) {}

  private final Transport connections;
  private final EventLoop loop;
  private final TrunkLimits limits;
  private final long timeoutNs;
  private final Map<Integer, Ends> links = new ConcurrentHashMap<>();

  /**
   * @param connections must neither repeat nor reorder the frames of a connection
   */
  public PacedTransport(
      Transport connections, EventLoop loop, TrunkLimits limits, Duration electionTimeout) {
    this.connections = connections;
    this.loop = loop;
    this.limits = limits;
    this.timeoutNs = electionTimeout.toNanos();
  }

  @Override
  public void start(Listener node) {
    connections.start(
        new Listener() {
          @Override
          public void up(int peer, int format) {
            close(peer);
            if (format >= FIRST_FORMAT) {
              open(peer);
            }
            node.up(peer, format);
          }

          @Override
          public void down(int peer) {
            close(peer);
            node.down(peer);
          }

          @Override
          public void received(int peer, byte[] frame) {
            if (!takeLinkFrame(peer, frame, node)) {
              node.received(peer, frame);
            }
          }
        });
  }

  private void open(int peer) {
    BulkSender out =
        new BulkSender(
            loop, (frame, length) -> send(peer, frame, length), timeoutNs, limits.queueBytes());
    links.put(peer, new Ends(out, new BulkReceiver(limits.messageBytes())));
  }

  private void close(int peer) {
    Ends link = links.remove(peer);
    if (link != null) {
      link.out().close();
    }
  }

  /** False for a node's frame, and for a malformed one, which the node then refuses and counts. */
  private boolean takeLinkFrame(int peer, byte[] frame, Listener node) {
    Ends link = frame.length < LinkFrames.POSITION_END || frame[0] >= 0 ? null : links.get(peer);
    if (link == null) {
      return false;
    }
    ByteBuffer in = ByteBuffer.wrap(frame);
    switch (in.get()) {
      case LinkFrames.PIECE -> {
        return link.in().onPiece(in, whole -> node.received(peer, whole));
      }
      case LinkFrames.PROBE -> {
        byte[] receipt = LinkFrames.receipt(in.getLong());
        link.in().onProbe(in, loop.nanoTime());
        send(peer, receipt, receipt.length);
      }
      case LinkFrames.RECEIPT -> link.out().onReceipt(in.getLong());
      default -> {
        return false;
      }
    }
    return true;
  }

  @Override
  public void send(int peer, byte[] frame, int length) {
    connections.send(peer, frame, length);
  }

  @Override
  public void sendBulk(int peer, Parcel parcel, byte[] frame, int length) {
    Ends link = links.get(peer);
    if (link == null) {
      send(peer, frame, length);
    } else {
      link.out().send(parcel, frame, length);
    }
  }

  @Override
  public boolean isUnderWay(int peer, Parcel parcel) {
    Ends link = links.get(peer);
    return link != null && link.out().isUnderWay(parcel);
  }

  @Override
  public boolean isSending(int peer, long lane) {
    Ends link = links.get(peer);
    return link != null && link.out().isSending(lane);
  }

  @Override
  public boolean isReceiving(int peer, long lane) {
    Ends link = links.get(peer);
    return link != null && link.in().expects(lane, loop.nanoTime() - timeoutNs);
  }

  /** Half of the queue is left for what cannot wait, such as new proposals. */
  @Override
  public boolean isWritable(int peer) {
    Ends link = links.get(peer);
    return link == null
        ? connections.isWritable(peer)
        : link.out().queuedBytes() < limits.queueBytes() / 2;
  }

  /** The bulk data that waits here for all peers; any thread may ask. */
  public long queuedBytes() {
    return links.values().stream().mapToLong(link -> link.out().queuedBytes()).sum();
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
  public void putPeer(int peer, Address address) {
    connections.putPeer(peer, address);
  }

  @Override
  public void removePeer(int peer) {
    connections.removePeer(peer);
  }

  @Override
  public boolean verify(int peer) {
    return connections.verify(peer);
  }

  @Override
  public void reject(int peer, String reason) {
    connections.reject(peer, reason);
  }
}
