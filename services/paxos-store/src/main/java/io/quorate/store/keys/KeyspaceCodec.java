package io.quorate.store.keys;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A keyspace as a stream of varints and byte strings: its revisions and the length of its history,
 * and then key by key, each with its versions from the oldest on. Reading needs no sort or search.
 */
public final class KeyspaceCodec {

  /** The position of a version that is older than the history. */
  static final long NO_POSITION = -1;

  private KeyspaceCodec() {}

  public static void write(Keyspace keys, CodedOutputStream out) throws IOException {
    ChangeLog history = keys.history();
    out.writeInt64NoTag(keys.revision());
    out.writeInt64NoTag(keys.compacted());
    out.writeInt64NoTag(history.end() - history.start());
    for (Iterator<KeyVersion> latest = keys.index().iterator(KeyRange.ALL); latest.hasNext(); ) {
      List<KeyVersion> versions = versionsUpTo(latest.next(), keys);
      out.writeInt32NoTag(versions.size());
      out.writeByteArrayNoTag(versions.getFirst().key());
      for (KeyVersion version : versions) {
        out.writeInt64NoTag(version.revision());
        if (version.revision() >= keys.compacted()) {
          out.writeInt64NoTag(version.position() - history.start());
        }
        out.writeInt64NoTag(version.createRevision());
        out.writeInt64NoTag(version.number());
        out.writeInt64NoTag(version.lease());
        out.writeBytesNoTag(version.value());
      }
    }
    out.writeInt32NoTag(0);
  }

  private static List<KeyVersion> versionsUpTo(KeyVersion latest, Keyspace keys) {
    List<KeyVersion> newestFirst = new ArrayList<>(1);
    KeyVersion version = latest;
    while (version != null && version.revision() >= keys.compacted()) {
      newestFirst.add(version);
      version = keys.history().replaced(version.position());
    }
    if (version != null && !version.isTombstone()) {
      newestFirst.add(version);
    }
    return newestFirst.reversed();
  }

  public static Keyspace read(CodedInputStream in) throws IOException {
    long revision = in.readInt64();
    long compacted = in.readInt64();
    int changes = in.readInt32();
    require(compacted <= revision);
    List<KeyVersion> latest = new ArrayList<>();
    List<Change> history = new ArrayList<>();
    long bytes = 0;
    long wastedBytes = 0;
    long digest = 0;
    for (int versions = in.readInt32(); versions > 0; versions = in.readInt32()) {
      byte[] key = in.readByteArray();
      require(latest.isEmpty() || Arrays.compareUnsigned(latest.getLast().key(), key) < 0);
      KeyVersion replaced = null;
      for (int i = 0; i < versions; i++) {
        KeyVersion version = readVersion(key, compacted, in);
        require(version.revision() <= revision && (replaced == null || isNext(version, replaced)));
        if (version.revision() >= compacted) {
          require(version.position() >= 0 && version.position() < changes);
          history.add(new Change(version, replaced));
        }
        bytes += version.bytes();
        wastedBytes += version.wastedBytes();
        digest += version.digest();
        replaced = version;
      }
      latest.add(replaced);
    }
    require(history.size() == changes);
    return new Keyspace(
        KeyTree.EMPTY.with(latest),
        historyOf(history),
        revision,
        compacted,
        bytes,
        wastedBytes,
        digest);
  }

  private record Change(KeyVersion version, @Nullable KeyVersion replaced) {}

  private static boolean isNext(KeyVersion version, KeyVersion replaced) {
    return version.position() > replaced.position() && version.revision() >= replaced.revision();
  }

  private static ChangeLog historyOf(List<Change> changes) throws IOException {
    BitSet positions = new BitSet(changes.size());
    changes.forEach(change -> positions.set((int) change.version().position()));
    require(positions.cardinality() == changes.size());
    ChangeLog history =
        changes.isEmpty() ? ChangeLog.EMPTY : ChangeLog.EMPTY.extended(changes.size());
    changes.forEach(change -> history.set(change.version(), change.replaced()));
    return history;
  }

  private static KeyVersion readVersion(byte[] key, long compacted, CodedInputStream in)
      throws IOException {
    in.resetSizeCounter(); // Otherwise a stream ends at 2 GiB.
    long revision = in.readInt64();
    long position = revision >= compacted ? in.readInt64() : NO_POSITION;
    long created = in.readInt64();
    long number = in.readInt64();
    long lease = in.readInt64();
    byte[] value = in.readByteArray();
    int checksum = KeyVersion.checksum(key, value);
    return new KeyVersion(
        key, KeyVersion.store(value), created, revision, number, lease, position, checksum);
  }

  private static void require(boolean isConsistent) throws IOException {
    if (!isConsistent) {
      throw new IOException("the store's keys and history do not fit together");
    }
  }
}
