package io.quorate.hosts.log;

import java.nio.ByteBuffer;

/**
 * Reads the digests that releases up to 0.7.0 have stored. They had one place for each request, and
 * their edges let a single host answer. So a reply that no host has contradicted counts as the
 * reply of every host.
 */
final class FormerDigests {
  /** By format from 1 on, the size of a request's place. Format 1 has no checksum. */
  private static final int[] PLACE_BYTES = {12, 16, 32};

  /** In format 3, a host's bit is its index modulo this. */
  private static final int HOST_BITS = 15;

  private FormerDigests() {}

  static int placeBytes(int format) {
    return PLACE_BYTES[format - 1];
  }

  /** The reply of this host, by a place whose checksum is right. */
  static ReplyDigest of(ByteBuffer place, int format, int host) {
    ReplyDigest leading = ReplyDigest.get(place);
    if (format < PLACE_BYTES.length) {
      return leading;
    }
    int bit = 1 << (host % HOST_BITS);
    boolean isLeading = (place.getChar() & bit) != 0;
    ReplyDigest rival = ReplyDigest.get(place);
    if (isLeading || !rival.hasReply()) {
      return leading;
    }
    return (place.getChar() & bit) != 0 ? rival : ReplyDigest.NONE;
  }
}
