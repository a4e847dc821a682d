package io.quorate.store.keys;

import io.quorate.store.proto.KeyValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/** Collects the keys that another store had at one revision, without their history. */
public final class CopiedKeys {

  private final long revision;
  private final List<KeyVersion> versions = new ArrayList<>();
  private long bytes;
  private long wastedBytes;
  private long digest;

  public CopiedKeys(long revision) {
    this.revision = revision;
  }

  /** Throws IllegalArgumentException unless keys come ascending, and existed at the revision. */
  public void add(KeyValue entry) {
    byte[] key = entry.getKey().toByteArray();
    if (entry.getVersion() < 1
        || entry.getModRevision() > revision
        || (!versions.isEmpty() && Arrays.compareUnsigned(versions.getLast().key(), key) >= 0)) {
      throw new IllegalArgumentException("the keys are not in order, or not of one revision");
    }
    byte[] value = entry.getValue().toByteArray();
    KeyVersion version =
        new KeyVersion(
            key,
            KeyVersion.store(value),
            entry.getCreateRevision(),
            entry.getModRevision(),
            entry.getVersion(),
            entry.getLease(),
            KeyspaceCodec.NO_POSITION,
            KeyVersion.checksum(key, value));
    versions.add(version);
    bytes += version.bytes();
    wastedBytes += version.wastedBytes();
    digest += version.digest();
  }

  /** Counts the keys whose lease passes a test. A key without a lease has the lease 0. */
  public long countKeys(LongPredicate lease) {
    return versions.stream().mapToLong(KeyVersion::lease).filter(lease).count();
  }

  /** They are compacted at the next revision, because the deletes of their own are unknown. */
  public Keyspace keyspace() {
    long next = revision + 1;
    return new Keyspace(
        KeyTree.EMPTY.with(versions), ChangeLog.EMPTY, next, next, bytes, wastedBytes, digest);
  }
}
