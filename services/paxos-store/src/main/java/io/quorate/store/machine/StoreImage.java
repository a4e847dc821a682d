package io.quorate.store.machine;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.quorate.node.StreamingStateMachine;
import io.quorate.store.access.Access;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.keys.KeyspaceCodec;
import io.quorate.store.machine.CommandParts.Begun;
import io.quorate.store.machine.Leases.Lease;
import io.quorate.store.proto.AccessState;
import io.quorate.store.proto.ClusterState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** The machine's whole state at one moment, and its form in snapshots. */
record StoreImage(
    long timeMs,
    Access access,
    Cluster cluster,
    List<Lease> leases,
    Keyspace keys,
    List<Begun> parts)
    implements StreamingStateMachine.View {

  /** "QSTO" in the stream. */
  private static final int MAGIC = 0x4F545351;

  private static final int PLAIN = 1;

  /** Only while a long command is under way, so that older versions can read all other states. */
  private static final int WITH_PARTS = 2;

  private static final int BUFFER_BYTES = 64 << 10;

  @Override
  public void writeTo(OutputStream stream) throws IOException {
    CodedOutputStream out = CodedOutputStream.newInstance(stream, BUFFER_BYTES);
    out.writeFixed32NoTag(MAGIC);
    out.writeInt32NoTag(parts.isEmpty() ? PLAIN : WITH_PARTS);
    if (!parts.isEmpty()) {
      writeParts(out);
    }
    out.writeInt64NoTag(timeMs);
    out.writeMessageNoTag(access.state());
    out.writeMessageNoTag(cluster.state());
    out.writeInt32NoTag(leases.size());
    for (Lease lease : leases) {
      out.writeInt64NoTag(lease.id());
      out.writeInt64NoTag(lease.ttlSeconds());
      out.writeInt64NoTag(lease.endMs());
    }
    KeyspaceCodec.write(keys, out);
    out.flush();
  }

  private void writeParts(CodedOutputStream out) throws IOException {
    out.writeInt32NoTag(parts.size());
    for (Begun each : parts) {
      out.writeInt32NoTag(each.member());
      out.writeFixed64NoTag(each.id());
      out.writeInt64NoTag(each.timeMs());
      out.writeBytesNoTag(each.bytes());
    }
  }

  static StoreImage read(InputStream stream) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(stream, BUFFER_BYTES);
    if (in.readFixed32() != MAGIC) {
      throw new IOException("this is not the state of a store");
    }
    int format = in.readInt32();
    if (format != PLAIN && format != WITH_PARTS) {
      throw new IOException(
          "the store's data has format %s, but this version reads only formats %s and %s"
              .formatted(format, PLAIN, WITH_PARTS));
    }
    List<Begun> parts = new ArrayList<>();
    for (int left = format == PLAIN ? 0 : in.readInt32(); left > 0; left--) {
      parts.add(new Begun(in.readInt32(), in.readFixed64(), in.readInt64(), in.readBytes()));
    }
    long timeMs = in.readInt64();
    Access access = new Access(AccessState.parseFrom(in.readByteArray()));
    Cluster cluster = new Cluster(ClusterState.parseFrom(in.readByteArray()));
    List<Lease> leases = new ArrayList<>();
    for (int left = in.readInt32(); left > 0; left--) {
      leases.add(new Lease(in.readInt64(), in.readInt64(), in.readInt64()));
    }
    return new StoreImage(timeMs, access, cluster, leases, KeyspaceCodec.read(in), parts);
  }
}
