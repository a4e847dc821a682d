package io.quorate.node;

import java.util.List;

/** A replica of any build, seen through its frames. The builds' class loaders share this type. */
public interface WireMember {

  /** An encoded message between members. */
  @SuppressWarnings("ArrayRecordComponent")
  record Sent(int to, int etherType, byte[] bytes) {}

  void receive(Sent frame);

  void tick();

  void propose(long sequence);

  /** Removes and returns what the replica has sent. */
  List<Sent> takeSent();

  boolean isLeader();

  long nextSlot();

  long stateDigest();
}
