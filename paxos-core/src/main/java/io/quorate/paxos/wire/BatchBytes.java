package io.quorate.paxos.wire;

import io.quorate.paxos.BatchFormat;
import io.quorate.paxos.Value;
import java.util.List;

/** {@link BatchFormat} under the name that commit 8906a56 offered. */
public final class BatchBytes {

  public static final int ENTRY = BatchFormat.ENTRY;

  private BatchBytes() {}

  public static byte[] write(List<Value> values) {
    return BatchFormat.write(values);
  }

  public static boolean isWellFormed(byte[] bytes, int from, int to) {
    return BatchFormat.isWellFormed(bytes, from, to);
  }

  public static List<Value> read(byte[] bytes) {
    return BatchFormat.read(bytes);
  }
}
