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
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.WatchCreateRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns commits into etcd's requests, and events back into commits. Each record is a key below the
 * prefix, and so is {@code revision}, which holds the number of the last commit. Pure.
 *
 * <p>A full store takes deletions, but no put, so not even a new revision. Therefore there are
 * spare keys, {@code revision/000} and so on: a commit that only removes deletes the next of them,
 * and each one that is missing counts as a revision. The last is never deleted, which tells a store
 * that has used them up from one that never had any.
 *
 * @param prefix ends with a slash
 */
public record EtcdLayout(String prefix) {

  public static final EtcdLayout USUAL = new EtcdLayout("/quorate/");

  private static final String REVISION = "revision";

  private static final String SPARE = REVISION + "/";
  private static final int SPARES = 251;
  private static final String PRESENT = "spare";

  /** A key that takes room, so that its deletion makes some. */
  private static final String RESERVE = "reserve";

  private static final int RESERVE_BYTES = 128 << 10;

  /**
   * The revision as the store has it.
   *
   * @param written the value of its key
   * @param spares how many spare keys there are
   */
  record Tally(long written, int spares) {

    int spent() {
      return spares == 0 ? 0 : SPARES - spares;
    }

    long revision() {
      return written + spent();
    }

    boolean isStocked() {
      return spares == SPARES;
    }
  }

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

  /** Gives the revision's key, and counts the spare ones. */
  public RangeRequest rangeOfRevision() {
    return RangeRequest.newBuilder()
        .setKey(whole(REVISION))
        .setRangeEnd(KeyRange.prefixEnd(whole(SPARE)))
        .setLimit(1)
        .build();
  }

  public RangeRequest rangeOf(String key) {
    return RangeRequest.newBuilder().setKey(whole(key)).build();
  }

  RangeRequest countOfReserve() {
    return rangeOf(RESERVE).toBuilder().setCountOnly(true).build();
  }

  private ByteString whole(String key) {
    return ByteString.copyFromUtf8(prefix + key);
  }

  /** For the changes after one of etcd's own revisions. */
  public WatchCreateRequest watchAfter(long etcdRevision) {
    return WatchCreateRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(prefix))
        .setRangeEnd(end())
        .setStartRevision(etcdRevision + 1)
        .build();
  }

  /** From the answer to {@link #rangeOfAll}. */
  public Contents contents(List<KeyValue> found) {
    Map<String, String> values = new LinkedHashMap<>();
    found.forEach(each -> values.put(key(each), each.getValue().toStringUtf8()));
    String revision = values.remove(REVISION);
    values.remove(RESERVE);
    int withSpares = values.size();
    values.keySet().removeIf(key -> key.startsWith(SPARE));
    Tally tally = new Tally(revision == null ? 0 : number(revision), withSpares - values.size());
    return new Contents(tally.revision(), values);
  }

  /** From the answer to {@link #rangeOfRevision}. */
  Tally tally(RangeResponse found) {
    return found.getKvsCount() > 0 && key(found.getKvs(0)).equals(REVISION)
        ? new Tally(number(found.getKvs(0).getValue().toStringUtf8()), (int) found.getCount() - 1)
        : new Tally(0, (int) found.getCount());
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

  /** True if it is about a spare key or the reserve. */
  boolean isOfStock(Event event) {
    return key(event.getKv()).startsWith(SPARE) || key(event.getKv()).equals(RESERVE);
  }

  /** Leaves out etcd's revisions that put spare keys or change the reserve: they are no commits. */
  List<Event> withoutStocking(List<Event> events) {
    Set<Long> stockings = new TreeSet<>();
    for (Event each : events) {
      if (key(each.getKv()).equals(RESERVE)
          || (isOfStock(each) && each.getType() == Event.EventType.PUT)) {
        stockings.add(each.getKv().getModRevision());
      }
    }
    return events.stream()
        .filter(each -> !stockings.contains(each.getKv().getModRevision()))
        .toList();
  }

  /**
   * The commits of whole revisions that follow one. Empty if something other than a controller has
   * changed a key; then everything must be read again.
   */
  public List<Commit> commits(long after, List<Event> events) {
    Map<Long, Map<String, @Nullable String>> byRevision = new LinkedHashMap<>();
    for (Event event : events) {
      boolean isPut = event.getType() == Event.EventType.PUT;
      byRevision
          .computeIfAbsent(event.getKv().getModRevision(), _ -> new LinkedHashMap<>())
          .put(key(event.getKv()), isPut ? event.getKv().getValue().toStringUtf8() : null);
    }
    List<Commit> commits = new ArrayList<>();
    for (Map<String, @Nullable String> writes : byRevision.values()) {
      int withSpares = writes.size();
      writes.keySet().removeIf(key -> key.startsWith(SPARE));
      int spent = withSpares - writes.size();
      String revision = writes.remove(REVISION);
      if (revision != null) {
        commits.add(new Commit(number(revision), writes));
      } else if (spent == 1) {
        commits.add(
            new Commit((commits.isEmpty() ? after : commits.getLast().revision()) + 1, writes));
      } else {
        return List.of();
      }
    }
    return commits;
  }

  /** For a store without spare keys. */
  public TxnRequest transaction(Commit commit) {
    return txn(operation(REVISION, Long.toString(commit.revision())), commit.writes())
        .addCompare(isAt(commit.revision() - 1))
        .build();
  }

  /** For a store that has all its spare keys. */
  TxnRequest stockedTransaction(Commit commit) {
    return transaction(commit).toBuilder().addCompare(is(spare(0), PRESENT)).build();
  }

  /** For a commit that only removes. There must be two spare keys. */
  TxnRequest spending(Commit commit, Tally tally) {
    return txn(operation(spare(tally.spent()), null), commit.writes())
        .addAllCompare(isAt(tally))
        .build();
  }

  /** Puts the missing spare keys, and keeps the revision. */
  TxnRequest stocking(Tally tally) {
    Map<String, @Nullable String> writes = new LinkedHashMap<>();
    for (int i = 1; i < SPARES - tally.spares(); i++) {
      writes.put(spare(i), PRESENT);
    }
    if (tally.revision() > 0) {
      writes.put(REVISION, Long.toString(tally.revision()));
    }
    return txn(operation(spare(0), PRESENT), writes).addAllCompare(isAt(tally)).build();
  }

  TxnRequest reserving() {
    return txn(operation(RESERVE, ".".repeat(RESERVE_BYTES)), Map.of())
        .addCompare(is(RESERVE, null))
        .build();
  }

  TxnRequest releasingReserve() {
    return txn(operation(RESERVE, null), Map.of()).build();
  }

  private static String spare(int number) {
    return SPARE + Integer.toString(1000 + number).substring(1);
  }

  /** The first operation is never nested, since etcd 3.4 checks only such against its quota. */
  private TxnRequest.Builder txn(RequestOp first, Map<String, @Nullable String> writes) {
    List<RequestOp> operations = new ArrayList<>();
    writes.forEach((key, value) -> operations.add(operation(key, value)));
    TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(first);
    if (operations.size() < OPERATIONS_PER_LEVEL) {
      return txn.addAllSuccess(operations);
    }
    for (int i = 0; i < operations.size(); i += OPERATIONS_PER_LEVEL) {
      List<RequestOp> part =
          operations.subList(i, Math.min(operations.size(), i + OPERATIONS_PER_LEVEL));
      txn.addSuccess(
          RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addAllSuccess(part)));
    }
    return txn;
  }

  private List<Compare> isAt(Tally tally) {
    List<Compare> all = new ArrayList<>(List.of(isAt(tally.written())));
    all.add(tally.spares() == 0 ? is(spare(SPARES - 1), null) : is(spare(tally.spent()), PRESENT));
    if (tally.spent() > 0) {
      all.add(is(spare(tally.spent() - 1), null));
    }
    return all;
  }

  private Compare isAt(long written) {
    return is(REVISION, written == 0 ? null : Long.toString(written));
  }

  /** For null, the key must be absent. */
  private Compare is(String key, @Nullable String value) {
    Compare.Builder compare = Compare.newBuilder().setKey(whole(key));
    return value == null
        ? compare.setTarget(Compare.CompareTarget.VERSION).setVersion(0).build()
        : compare
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(ByteString.copyFromUtf8(value))
            .build();
  }

  private RequestOp operation(String key, @Nullable String value) {
    ByteString whole = whole(key);
    RequestOp.Builder operation = RequestOp.newBuilder();
    return value == null
        ? operation.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(whole)).build()
        : operation
            .setRequestPut(
                PutRequest.newBuilder().setKey(whole).setValue(ByteString.copyFromUtf8(value)))
            .build();
  }
}
