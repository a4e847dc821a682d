package io.quorate.store;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;

/**
 * Collects conditions and changes for {@link Store#commit}. A key may be changed only once. Not
 * thread-safe.
 */
public final class StoreTransaction {

  private final TxnRequest.Builder request = TxnRequest.newBuilder();

  /** Starts without conditions or changes. */
  public StoreTransaction() {}

  /** Requires that a key's last change has this {@linkplain StoreEntry#revision revision}. */
  public StoreTransaction ifUnchanged(String key, long revision) {
    request.addCompare(
        Compare.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setTarget(Compare.CompareTarget.MOD)
            .setModRevision(revision));
    return this;
  }

  /** Requires that a key exists and has this value. */
  public StoreTransaction ifValue(String key, byte[] value) {
    request.addCompare(
        Compare.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(ByteString.copyFrom(value)));
    return this;
  }

  public StoreTransaction ifAbsent(String key) {
    return ifUnchanged(key, 0);
  }

  public StoreTransaction put(String key, byte[] value) {
    return put(key, value, 0);
  }

  /** Puts a key that is deleted when a {@linkplain Store#grant lease} ends. */
  public StoreTransaction put(String key, byte[] value, long lease) {
    request.addSuccess(
        RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFrom(value))
                    .setLease(lease)));
    return this;
  }

  public StoreTransaction delete(String key) {
    return delete(DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
  }

  /** Deletes all keys that begin with a prefix, which may be empty. */
  public StoreTransaction deleteAll(String prefix) {
    return delete(
        DeleteRangeRequest.newBuilder().setKey(Store.start(prefix)).setRangeEnd(Store.end(prefix)));
  }

  private StoreTransaction delete(DeleteRangeRequest.Builder delete) {
    request.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete));
    return this;
  }

  TxnRequest request() {
    return request.build();
  }
}
