package io.quorate.hosts.audit;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.log.ReplyDigest;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** How far one host's audit has come. A small file keeps that across a restart of the switch. */
final class AuditMarks {
  /** The last two are unused. */
  private static final int FIELDS = 5;

  /** The offset at which the present server has begun, and that of its next entry to check. */
  long base;

  long next;

  /** A request for which the present server cannot show its reply; 0 for none. */
  long unshown;

  private final HostFiles files;
  private final String name;
  private byte[] stored;

  /** A server that an older release has fed up to {@code read} counts as checked. */
  AuditMarks(HostFiles files, int host, long read, long requests) {
    this.files = files;
    this.name = "verified1-" + host;
    this.stored = files.read(name, 0, FIELDS * Long.BYTES + Integer.BYTES);
    long[] fields = new long[FIELDS];
    ByteBuffer.wrap(Arrays.copyOf(stored, FIELDS * Long.BYTES)).asLongBuffer().get(fields);
    if (!Arrays.equals(stored, encode(fields))) {
      fields = new long[] {read, read, stored.length == 0 ? 0 : requests, 0, 0};
    }
    base = fields[0];
    next = fields[1];
    unshown = fields[2];
  }

  /** {@code owed} is stored as unshown, since a later process could not pay that debt. */
  void store(long owed) {
    byte[] bytes = encode(base, next, unshown == 0 ? owed : unshown, 0, 0);
    if (!Arrays.equals(bytes, stored) && files.write(name, 0, bytes)) {
      stored = bytes;
    }
  }

  private static byte[] encode(long... fields) {
    ByteBuffer out = ByteBuffer.allocate(FIELDS * Long.BYTES + Integer.BYTES);
    Arrays.stream(fields).forEach(out::putLong);
    return out.putInt(ReplyDigest.hash(out.array())).array();
  }
}
