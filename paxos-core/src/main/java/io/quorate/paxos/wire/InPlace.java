package io.quorate.paxos.wire;

import static io.quorate.paxos.wire.Layout.put16;
import static io.quorate.paxos.wire.Layout.put32;
import static io.quorate.paxos.wire.Layout.put64;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.MessageSizes;
import java.util.Arrays;

/**
 * The header has one size in every type, so a switch can turn a frame into the next one without
 * moving its value: the leader a CLIENT into an ACCEPT, an acceptor an ACCEPT into a LEARN.
 *
 * <p>The frames were decoded before, so they are known to be well formed; the result is byte for
 * byte what {@link Encoder} would write. The caller changes the EtherType in the Ethernet header.
 */
public final class InPlace {

  private InPlace() {}

  /**
   * Turns a CLIENT into the ACCEPT of its value.
   *
   * @param at where the header begins
   */
  public static void clientToAccept(
      byte[] bytes, int at, int sender, int incarnation, Ballot ballot, long slot) {
    clientToAccept(bytes, at, Envelope.NO_CLUSTER_ID, sender, incarnation, ballot, slot);
  }

  /** As above, in a group that has a cluster id. */
  public static void clientToAccept(
      byte[] bytes, int at, int clusterId, int sender, int incarnation, Ballot ballot, long slot) {
    clientToAccept(bytes, at, clusterId, sender, incarnation, ballot, slot, false);
  }

  /** As above, for a proposal that may be lean. */
  public static void clientToAccept(
      byte[] bytes,
      int at,
      int clusterId,
      int sender,
      int incarnation,
      Ballot ballot,
      long slot,
      boolean lean) {
    from(bytes, at, sender, incarnation);
    Layout.putLean(bytes, at, lean);
    ClusterField.write(EtherType.ACCEPT, clusterId, bytes, at);
    put32(bytes, at + Layout.ROUND, ballot.round());
    put16(bytes, at + Layout.NODE, ballot.node());
    put64(bytes, at + Layout.SLOT, slot);
    Encoder.seal(EtherType.ACCEPT, bytes, at);
  }

  /**
   * Turns an ACCEPT into the LEARN of the same ballot and slot: the header, and behind it the
   * incarnations, if there is something to say of them.
   *
   * @param bytes has room for the LEARN, which may be longer than the ACCEPT was
   * @param at where the header begins
   * @param known as the LEARN says
   * @return where the frame now ends
   */
  public static int acceptToLearn(
      byte[] bytes, int at, int sender, int incarnation, Incarnations known) {
    int clusterId = ClusterField.read(EtherType.ACCEPT, bytes, at);
    from(bytes, at, sender, incarnation);
    ClusterField.write(EtherType.LEARN, clusterId, bytes, at);
    bytes[at + Layout.FLAGS] = 0;
    Layout.putLength(bytes, at, MessageSizes.of(known));
    Arrays.fill(bytes, at + Layout.SESSION, at + Layout.AUX, (byte) 0);
    int end = Vectors.write(known, bytes, at);
    Encoder.seal(EtherType.LEARN, bytes, at);
    return end;
  }

  private static void from(byte[] bytes, int at, int sender, int incarnation) {
    put16(bytes, at + Layout.SENDER, sender);
    put32(bytes, at + Layout.INCARNATION, incarnation);
    put64(bytes, at + Layout.AUX, 0);
    put64(bytes, at + Layout.AUTH, 0);
  }
}
