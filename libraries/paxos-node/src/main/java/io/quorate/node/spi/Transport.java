package io.quorate.node.spi;

import io.quorate.trunk.config.Address;

/**
 * Carries frames between nodes. It may lose, repeat and reorder them, which costs only time; but a
 * frame must not outlive its connection, since the next one may be with another node. All calls in
 * both directions are on the event loop, and none blocks.
 */
public interface Transport {

  /** Receives what happens on the network, never within a call to the transport. */
  interface Listener {

    /** A connection is open; {@code format} is the highest one that both nodes support. */
    void up(int peer, int format);

    void down(int peer);

    /** The listener keeps the array. */
    void received(int peer, byte[] frame);
  }

  /** Connects to the configured peers. */
  void start(Listener listener);

  /** Where this node listens; any thread may ask. */
  Address address();

  /** Queues a copy of the first {@code length} bytes, or drops them if it cannot. */
  void send(int peer, byte[] frame, int length);

  /**
   * As {@link #send}, for a frame that others may overtake. A transport that knows what has arrived
   * drops it if the parcel {@link #isUnderWay}.
   */
  default void sendBulk(int peer, Parcel parcel, byte[] frame, int length) {
    send(peer, frame, length);
  }

  /** True if the parcel was sent on the open connection, and is not yet known to have arrived. */
  default boolean isUnderWay(int peer, Parcel parcel) {
    return false;
  }

  /** True if data of the lane waits for a connection that is busy and making progress. */
  default boolean isSending(int peer, long lane) {
    return false;
  }

  /** True if the peer {@link #isSending} to this node, as far as it has told. */
  default boolean isReceiving(int peer, long lane) {
    return false;
  }

  /** Starts to transmit what is queued. */
  void flush();

  /** True if the peer is connected and its queue has room for bulk data. */
  boolean isWritable(int peer);

  /** Adds a peer, or changes its address. */
  void putPeer(int peer, Address address);

  void removePeer(int peer);

  /**
   * False while the connected peer is not known to listen at the address that the transport has for
   * it. The transport then tries that address, and prefers a process that answers there.
   */
  default boolean verify(int peer) {
    return true;
  }

  /** Ends the connection to a node of another cluster, and refuses that process for a while. */
  default void reject(int peer, String reason) {}
}
