package io.quorate.spi;

import java.util.List;
import java.util.Set;

/**
 * A protocol that orders client requests across members, in place of Paxos. Each member gets a new
 * instance whenever it starts. The instance is called from one thread and acts only through its
 * {@link ProtocolNode}; it must not use its own clock, threads or random numbers.
 */
public interface OrderingProtocol extends Traceable {

  /**
   * Called when the member starts or restarts.
   *
   * @param node the member's environment, valid until the member stops
   * @param saved the records that survive on the member's disk, in the order saved. Some or all are
   *     missing if the disk was lost or replaced
   */
  void start(ProtocolNode node, List<byte[]> saved);

  /**
   * Called when a frame arrives, or all of a long message. Either may be lost, duplicated, delayed
   * or reordered.
   *
   * @param from the sender's id, from 1, or {@link ProtocolNode#CLIENT} for a client request, which
   *     must be passed unchanged to {@link ProtocolNode#decided}
   */
  void receive(int from, byte[] frame);

  @Override
  default String describe(byte[] frame) {
    return frame.length + " bytes";
  }

  /** Called on each tick of the group's clock, typically every millisecond. */
  default void tick() {}

  /**
   * What the protocol does besides ordering requests; by default nothing. All instances must name
   * the same, also before they are started.
   */
  default Set<Feature> features() {
    return Set.of();
  }

  /**
   * Called with {@link Feature#READS} when a read arrives, at any member. Pass it to {@link
   * ProtocolNode#answer} once that is safe, or drop it. A client's {@code get} of the workload
   * {@code kv} comes here, and not to {@link #receive}, if the member has a server.
   *
   * @param read a number that no other read of the run has
   */
  default void read(long read) {}

  /**
   * Called with {@link Feature#CHANGES} at every member, again and again, until these voters are
   * decided. They may differ from the present ones in several members, and other voters may be
   * wanted before these are reached. A member that was removed is never added again.
   *
   * @param voters the ids of at least two members; iterated in ascending order
   */
  default void change(Set<Integer> voters) {}
}
