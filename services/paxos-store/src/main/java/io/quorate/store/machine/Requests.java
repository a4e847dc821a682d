package io.quorate.store.machine;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.status.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What can be told of a request without the store's state. A check throws etcd's error. */
public final class Requests {

  private Requests() {}

  public static void check(RangeRequest range) {
    requireKey(range.getKey());
    if (range.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
        || range.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
      throw EtcdError.INVALID_SORT.exception();
    }
  }

  public static void check(PutRequest put) {
    requireKey(put.getKey());
    if (put.getIgnoreValue() && !put.getValue().isEmpty()) {
      throw EtcdError.VALUE_PROVIDED.exception();
    }
    if (put.getIgnoreLease() && put.getLease() != 0) {
      throw EtcdError.LEASE_PROVIDED.exception();
    }
  }

  public static void check(DeleteRangeRequest delete) {
    requireKey(delete.getKey());
  }

  /** Checks both branches, whichever will be taken. */
  public static void check(TxnRequest txn, int operationsMax) {
    checkOperations(txn, operationsMax);
    Writes.of(txn.getSuccessList());
    Writes.of(txn.getFailureList());
  }

  /** A nested transaction may use what its parent's longest list leaves of the limit. */
  private static void checkOperations(TxnRequest txn, int limit) {
    int longest =
        Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
    if (longest > limit) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    txn.getCompareList().stream().map(Compare::getKey).forEach(Requests::requireKey);
    operations(txn).forEach(operation -> checkOperation(operation, limit - longest));
  }

  private static void checkOperation(RequestOp operation, int limit) {
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> check(operation.getRequestRange());
      case REQUEST_PUT -> check(operation.getRequestPut());
      case REQUEST_DELETE_RANGE -> check(operation.getRequestDeleteRange());
      case REQUEST_TXN -> checkOperations(operation.getRequestTxn(), limit);
      case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
    }
  }

  /** Those of both branches. */
  public static Stream<RequestOp> operations(TxnRequest txn) {
    return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream());
  }

  public static boolean isReadOnly(TxnRequest txn) {
    return operations(txn)
        .allMatch(each ->
            each.hasRequestRange() || (each.hasRequestTxn() && isReadOnly(each.getRequestTxn())));
  }

  /** True if it has ranges, nothing else, and all of them accept an old state. */
  public static boolean isSerializable(TxnRequest txn) {
    return txn.getSuccessCount() + txn.getFailureCount() > 0
        && operations(txn).allMatch(each -> each.getRequestRange().getSerializable());
  }

  private static void requireKey(ByteString key) {
    if (key.isEmpty()) {
      throw EtcdError.EMPTY_KEY.exception();
    }
  }

  /** What a list of operations may write. No key may be put twice, or both put and deleted. */
  private record Writes(NavigableSet<ByteString> puts, List<DeleteRangeRequest> deletes) {

    static Writes none() {
      return new Writes(
          new TreeSet<>(ByteString.unsignedLexicographicalComparator()), new ArrayList<>());
    }

    static Writes of(List<RequestOp> operations) {
      Writes all = none();
      List<DeleteRangeRequest> ownDeletes = new ArrayList<>();
      for (RequestOp operation : operations) {
        if (operation.hasRequestTxn()) {
          all.addBranches(operation.getRequestTxn());
        } else if (operation.hasRequestDeleteRange()) {
          ownDeletes.add(operation.getRequestDeleteRange());
        }
      }
      Writes own = none();
      for (RequestOp operation : operations) {
        if (operation.hasRequestPut()) {
          own.addPut(operation.getRequestPut().getKey());
        }
      }
      all.add(own);
      ownDeletes.forEach(all::requireNoPutIn);
      all.deletes.addAll(ownDeletes);
      return all;
    }

    /** Only one of two branches runs, so they may write the same keys. */
    private void addBranches(TxnRequest nested) {
      Writes either = of(nested.getSuccessList());
      Writes other = of(nested.getFailureList());
      either.puts.addAll(other.puts);
      either.deletes.addAll(other.deletes);
      add(either);
    }

    /** As etcd, this lets a later nested transaction delete what an earlier one has put. */
    private void add(Writes later) {
      deletes.forEach(later::requireNoPutIn);
      later.puts.forEach(this::addPut);
      deletes.addAll(later.deletes);
    }

    private void addPut(ByteString key) {
      if (!puts.add(key)) {
        throw EtcdError.DUPLICATE_KEY.exception();
      }
    }

    /** As etcd, this takes an open end literally, so that such a delete conflicts with nothing. */
    private void requireNoPutIn(DeleteRangeRequest delete) {
      ByteString first = puts.ceiling(delete.getKey());
      if (first != null
          && (delete.getRangeEnd().isEmpty()
              ? first.equals(delete.getKey())
              : ByteString.unsignedLexicographicalComparator().compare(first, delete.getRangeEnd())
                  < 0)) {
        throw EtcdError.DUPLICATE_KEY.exception();
      }
    }
  }
}
