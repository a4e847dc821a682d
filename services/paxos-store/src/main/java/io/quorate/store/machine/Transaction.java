package io.quorate.store.machine;

import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.DeleteRangeResponse;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.PutResponse;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.ResponseOp;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Operations that share one revision. They change a keyspace of the transaction's own, so one that
 * throws leaves nothing behind.
 */
public final class Transaction {

  /** The answer is built in memory, and by every member if the transaction writes. */
  private static final long ANSWER_BYTES_MAX = 64 << 20;

  /** Every member waits while a transaction that writes goes through keys. */
  private static final long VISITS_MAX = 1_000_000;

  /** One that only reads has a thread of its own. */
  private static final long READ_ONLY_VISITS_MAX = 16 * VISITS_MAX;

  private final Keyspace before;
  private final LongPredicate leaseExists;
  private Keyspace keys;
  private long visitsLeft = VISITS_MAX;
  private long answerBytes;
  private boolean hasPut;

  Transaction(Keyspace before, LongPredicate leaseExists) {
    this.before = before;
    this.leaseExists = leaseExists;
    this.keys = before;
  }

  /** Answers a transaction that {@linkplain Requests#isReadOnly only reads}, on any thread. */
  public static TxnResponse read(Keyspace keys, TxnRequest request) {
    if (!Requests.isReadOnly(request)) {
      throw Code.INVALID_ARGUMENT.with("a transaction that writes must go through the log");
    }
    Transaction reading = new Transaction(keys, _ -> false);
    reading.visitsLeft = READ_ONLY_VISITS_MAX;
    return reading.txn(request);
  }

  /** The keyspace with the changes so far. */
  Keyspace keys() {
    return keys;
  }

  boolean hasPut() {
    return hasPut;
  }

  TxnResponse txn(TxnRequest request) {
    return branch(request).setHeader(Results.header(keys)).build();
  }

  /** All compares, nested ones too, see the state before the transaction. */
  private TxnResponse.Builder branch(TxnRequest request) {
    boolean holds = request.getCompareList().stream().allMatch(this::holds);
    TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(holds);
    for (RequestOp operation : holds ? request.getSuccessList() : request.getFailureList()) {
      response.addResponses(execute(operation));
    }
    return response;
  }

  private boolean holds(Compare compare) {
    if (!compare.getRangeEnd().isEmpty()) {
      visit(before.count(KeyRange.of(compare.getKey(), compare.getRangeEnd()), before.revision()));
    }
    return Compares.holds(compare, before);
  }

  private void visit(long count) {
    visitsLeft -= count;
    if (visitsLeft < 0) {
      throw Code.RESOURCE_EXHAUSTED.with(
          "the transaction compares, filters or sorts too many keys; narrow its ranges");
    }
  }

  private ResponseOp.Builder execute(RequestOp operation) {
    ResponseOp.Builder response = ResponseOp.newBuilder();
    return switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> response.setResponseRange(range(operation.getRequestRange()));
      case REQUEST_PUT -> response.setResponsePut(put(operation.getRequestPut()));
      case REQUEST_DELETE_RANGE ->
          response.setResponseDeleteRange(delete(operation.getRequestDeleteRange()));
      case REQUEST_TXN ->
          response.setResponseTxn(
              branch(operation.getRequestTxn()).setHeader(ResponseHeader.getDefaultInstance()));
      case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
    };
  }

  /** It sees the earlier writes, but cannot name their revision. */
  RangeResponse range(RangeRequest request) {
    if (request.getRevision() == NegativeRevisions.REFUSED) {
      throw EtcdError.COMPACTED.exception();
    }
    RangeQuery.readable(before, request.getRevision());
    RangeQuery query = new RangeQuery(keys, request);
    visit(query.cost());
    RangeQuery.Answer answer = query.answer();
    RangeResponse.Builder response = answer.head().toBuilder();
    answer.kvs().forEach(each -> response.addKvs(counted(each)));
    return response.build();
  }

  PutResponse put(PutRequest request) {
    byte[] key = request.getKey().toByteArray();
    boolean keepsPart = request.getIgnoreValue() || request.getIgnoreLease();
    if (request.getLease() != 0 && !leaseExists.test(request.getLease())) {
      throw EtcdError.LEASE_NOT_FOUND.exception();
    }
    KeyVersion old = keepsPart || request.getPrevKv() ? keys.get(key) : null;
    if (old == null && keepsPart) {
      throw EtcdError.KEY_NOT_FOUND.exception();
    }
    byte[] value =
        (old != null && request.getIgnoreValue() ? old.value() : request.getValue()).toByteArray();
    long lease = old != null && request.getIgnoreLease() ? old.lease() : request.getLease();
    keys = keys.put(key, value, lease, before.revision() + 1);
    hasPut = true;
    PutResponse.Builder response = PutResponse.newBuilder().setHeader(Results.header(keys));
    if (old != null && request.getPrevKv()) {
      response.setPrevKv(counted(old.toMessage(true)));
    }
    return response.build();
  }

  DeleteRangeResponse delete(DeleteRangeRequest request) {
    List<KeyVersion> found = new ArrayList<>();
    keys.range(KeyRange.of(request.getKey(), request.getRangeEnd()), keys.revision())
        .forEach(found::add);
    DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder();
    if (request.getPrevKv()) {
      found.forEach(each -> response.addPrevKvs(counted(each.toMessage(true))));
    }
    keys = keys.delete(found, before.revision() + 1);
    return response.setHeader(Results.header(keys)).setDeleted(found.size()).build();
  }

  private KeyValue counted(KeyValue part) {
    answerBytes += part.getSerializedSize() + KeyVersion.OVERHEAD_BYTES;
    if (answerBytes > ANSWER_BYTES_MAX) {
      throw Code.RESOURCE_EXHAUSTED.with(
          "the answer would exceed %s MiB; read the keys with a range request of their own"
              .formatted(ANSWER_BYTES_MAX >> 20));
    }
    return part;
  }
}
