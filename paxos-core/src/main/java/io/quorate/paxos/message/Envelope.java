package io.quorate.paxos.message;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A message and its sender. Group and node ids are kept in 16 bits, as on the wire, because every
 * message allocates an envelope.
 */
public final class Envelope {

  /** The cluster id of clients, of volatile groups, and of groups created without one. */
  public static final int NO_CLUSTER_ID = 0;

  private static final int ID_MAX = 0xFFFF;

  private final char group;
  private final char sender;
  private final int clusterId;
  private final int incarnation;
  private final Message message;

  /**
   * @param group Paxos group, 0 to 65535
   * @param sender node id of a member, 1 to 65535; 0 for a client
   * @param incarnation of the sender, counting its starts from 1
   * @param message what it says
   */
  public Envelope(int group, int sender, int incarnation, Message message) {
    this(group, NO_CLUSTER_ID, sender, incarnation, message);
  }

  /**
   * As above, from a member of a group that has a cluster id.
   *
   * @param clusterId drawn when the group was created; a transport must deliver it with the message
   */
  public Envelope(int group, int clusterId, int sender, int incarnation, Message message) {
    if ((group & ID_MAX) != group || (sender & ID_MAX) != sender) {
      throw new IllegalArgumentException(
          "group %s, sender %s: both are 0 to %s".formatted(group, sender, ID_MAX));
    }
    this.group = (char) group;
    this.sender = (char) sender;
    this.incarnation = incarnation;
    this.clusterId = clusterId;
    this.message = message;
  }

  public int group() {
    return group;
  }

  public int clusterId() {
    return clusterId;
  }

  public int sender() {
    return sender;
  }

  public int incarnation() {
    return incarnation;
  }

  public Message message() {
    return message;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Envelope that
        && group == that.group
        && clusterId == that.clusterId
        && sender == that.sender
        && incarnation == that.incarnation
        && message.equals(that.message);
  }

  @Override
  public int hashCode() {
    return ((group * 31 + sender) * 31 + incarnation) * 31 + message.hashCode() + clusterId;
  }

  @Override
  public String toString() {
    return "Envelope[group=%s%s, sender=%s, incarnation=%s, message=%s]"
        .formatted(
            group(),
            clusterId == NO_CLUSTER_ID
                ? ""
                : String.format(Locale.ROOT, ", cluster=%08x", clusterId),
            sender(),
            Integer.toUnsignedString(incarnation),
            message);
  }
}
