package io.quorate.control.etcd;

import com.google.protobuf.ByteString;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.control.store.ControlStore.Contents;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.WatchCreateRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns commits into etcd's requests, and events back into commits. Each record is a key below the
 * prefix, and so is {@code revision}, which holds the number of the last commit. Pure.
 *
 * @param prefix ends with a slash
 */
public record EtcdLayout(String prefix) {

  public static final EtcdLayout USUAL = new EtcdLayout("/quorate/");

  private static final String REVISION = "revision";

  /** By default, etcd allows 128 operations along each path through nested transactions. */
  private static final int OPERATIONS_PER_LEVEL = 64;

  public EtcdLayout {
    if (!prefix.endsWith("/")) {
      throw new IllegalArgumentException("a prefix must end with a slash");
    }
  }

  String revisionKey() {
    return prefix + REVISION;
  }

  private ByteString end() {
    return KeyRange.prefixEnd(ByteString.copyFromUtf8(prefix));
  }

  public RangeRequest rangeOfAll() {
    return RangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(prefix))
        .setRangeEnd(end())
        .build();
  }

  public RangeRequest rangeOfRevision() {
    return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(revisionKey())).build();
  }

  /** For the changes after one of etcd's own revisions. */
  public WatchCreateRequest watchAfter(long etcdRevision) {
    return WatchCreateRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(prefix))
        .setRangeEnd(end())
        .setStartRevision(etcdRevision + 1)
        .build();
  }

  /** From the answer to either range. */
  public Contents contents(List<KeyValue> found) {
    Map<String, String> values = new LinkedHashMap<>();
    found.forEach(each -> values.put(key(each), each.getValue().toStringUtf8()));
    String revision = values.remove(REVISION);
    return new Contents(revision == null ? 0 : number(revision), values);
  }

  private String key(KeyValue stored) {
    return stored.getKey().toStringUtf8().substring(prefix.length());
  }

  private long number(String revision) {
    if (!revision.matches("[0-9]{1,18}")) {
      throw new IllegalStateException(revisionKey() + " is not a number; choose another prefix");
    }
    return Long.parseLong(revision);
  }

  /**
   * The commits of whole revisions. Empty if something other than a controller has changed a key;
   * then everything must be read again.
   */
  public List<Commit> commits(List<Event> events) {
    Map<Long, Map<String, @Nullable String>> byRevision = new LinkedHashMap<>();
    for (Event event : events) {
      boolean isPut = event.getType() == Event.EventType.PUT;
      byRevision
          .computeIfAbsent(event.getKv().getModRevision(), _ -> new LinkedHashMap<>())
          .put(key(event.getKv()), isPut ? event.getKv().getValue().toStringUtf8() : null);
    }
    List<Commit> commits = new ArrayList<>();
    for (Map<String, @Nullable String> writes : byRevision.values()) {
      String revision = writes.remove(REVISION);
      if (revision == null) {
        return List.of();
      }
      commits.add(new Commit(number(revision), writes));
    }
    return commits;
  }

  public TxnRequest transaction(Commit commit) {
    List<RequestOp> operations = new ArrayList<>();
    operations.add(operation(REVISION, Long.toString(commit.revision())));
    commit.writes().forEach((key, value) -> operations.add(operation(key, value)));
    TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(isAt(commit.revision() - 1));
    if (operations.size() <= OPERATIONS_PER_LEVEL) {
      return txn.addAllSuccess(operations).build();
    }
    for (int i = 0; i < operations.size(); i += OPERATIONS_PER_LEVEL) {
      List<RequestOp> part =
          operations.subList(i, Math.min(operations.size(), i + OPERATIONS_PER_LEVEL));
      txn.addSuccess(
          RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addAllSuccess(part)));
    }
    return txn.build();
  }

  private Compare.Builder isAt(long revision) {
    Compare.Builder compare = Compare.newBuilder().setKey(ByteString.copyFromUtf8(revisionKey()));
    return revision == 0
        ? compare.setTarget(Compare.CompareTarget.VERSION).setVersion(0)
        : compare
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(ByteString.copyFromUtf8(Long.toString(revision)));
  }

  private RequestOp operation(String key, @Nullable String value) {
    ByteString whole = ByteString.copyFromUtf8(prefix + key);
    RequestOp.Builder operation = RequestOp.newBuilder();
    return value == null
        ? operation.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(whole)).build()
        : operation
            .setRequestPut(
                PutRequest.newBuilder().setKey(whole).setValue(ByteString.copyFromUtf8(value)))
            .build();
  }
}
