package io.quorate.store.machine;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.KeyValue;

/** The conditions of transactions. */
final class Compares {

  private Compares() {}

  /** Every key of the range must satisfy it. A missing key has no value, and its numbers are 0. */
  static boolean holds(Compare compare, Keyspace keys) {
    KeyRange range = KeyRange.of(compare.getKey(), compare.getRangeEnd());
    boolean isMissing = true;
    for (KeyVersion version : keys.range(range, keys.revision())) {
      if (!holds(compare, version.toMessage(true))) {
        return false;
      }
      isMissing = false;
    }
    return !isMissing
        || (compare.getTarget() != Compare.CompareTarget.VALUE
            && holds(compare, KeyValue.getDefaultInstance()));
  }

  private static boolean holds(Compare compare, KeyValue key) {
    int order =
        switch (compare.getTarget()) {
          case VERSION -> Long.compare(key.getVersion(), compare.getVersion());
          case CREATE -> Long.compare(key.getCreateRevision(), compare.getCreateRevision());
          case MOD -> Long.compare(key.getModRevision(), compare.getModRevision());
          case LEASE -> Long.compare(key.getLease(), compare.getLease());
          case VALUE ->
              ByteString.unsignedLexicographicalComparator()
                  .compare(key.getValue(), compare.getValue());
          case UNRECOGNIZED -> 0;
        };
    return switch (compare.getResult()) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case UNRECOGNIZED -> true;
    };
  }
}
