package io.quorate.ovs.record;

import io.quorate.fabric.FixedRouting;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Identifies the instance that a recording belongs to.
 *
 * @param fabric digest of the fabric file's text, see {@link #digestOf}; a replay with another text
 *     is not the same run
 * @param switchName the instance's switch
 * @param node Paxos node id; 0 where there is no replica
 * @param serviceIndex from 0
 * @param hasWallClock true if the recording may hold an {@link Input.WallClock}
 */
public record InputHeader(
    String fabric, String switchName, int node, int serviceIndex, boolean hasWallClock) {

  static final int TEXT_BYTES_MAX = 1024;

  public InputHeader {
    if (node < 0 || serviceIndex < 0) {
      throw new IllegalArgumentException("node " + node + ", service index " + serviceIndex);
    }
  }

  public static String digestOf(String fabricText) {
    try {
      // Machines compare this digest, and releases up to 0.7.0 do not write that line.
      byte[] text =
          fabricText.replace(FixedRouting.LINE + "\n", "").getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
    } catch (NoSuchAlgorithmException absent) {
      throw new AssertionError("every JDK has SHA-256", absent);
    }
  }
}
