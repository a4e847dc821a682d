package io.quorate.node.membership;

import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.peers.PeerAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node stores about a group beside the replica's records.
 *
 * @param diskId drawn when the group was first joined with this disk
 * @param identity null until the group is found or created
 * @param addresses the members' addresses as last known, to reach them after a restart
 */
public record GroupMetadata(
    long diskId, @Nullable GroupIdentity identity, Map<Integer, PeerAddress> addresses) {

  private static final int VERSION = 1;

  public byte[] encode() {
    ByteWriter out = new ByteWriter().putByte(VERSION).putLong(diskId);
    PeerAddress.writeAll(addresses, out);
    if (identity != null) {
      identity.write(out);
    }
    return out.toByteArray();
  }

  /** True if the group was never found or created. Bytes that cannot be read may hide one. */
  public static boolean lacksIdentity(byte[] bytes) {
    try {
      return bytes.length == 0 || decode(bytes).identity() == null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  public static GroupMetadata decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    Formats.require(in.getByte(), VERSION);
    long diskId = in.getLong();
    Map<Integer, PeerAddress> addresses = PeerAddress.readAll(in);
    return new GroupMetadata(diskId, in.hasRemaining() ? GroupIdentity.read(in) : null, addresses);
  }
}
