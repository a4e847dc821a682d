package io.quorate.store.service;

import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.NegativeRevisions;
import io.quorate.store.machine.RangeQuery;
import io.quorate.store.machine.Requests;
import io.quorate.store.machine.Transaction;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.DeleteRangeResponse;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.KvProto;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.PutResponse;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcRoutes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Reads and writes. Reads run on a frozen keyspace, so that none holds up the state machine. */
public final class KvService {

  private final Backend backend;
  private final Executor readers;

  /**
   * Serves one member's keys.
   *
   * @param readers run the reads that may take long
   */
  KvService(Backend backend, Executor readers) {
    this.backend = backend;
    this.readers = readers;
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, KvProto.getDescriptor(), "KV").stream(
            "Range",
            RangeRequest.getDefaultInstance(),
            call -> request -> call.await(range(Origin.of(call), request), call::finish),
            "kv/range")
        .unary("Put", PutRequest.getDefaultInstance(), this::put, "kv/put")
        .unary(
            "DeleteRange", DeleteRangeRequest.getDefaultInstance(), this::delete, "kv/deleterange")
        .unary("Txn", TxnRequest.getDefaultInstance(), this::txn, "kv/txn")
        .unary("Compact", CompactionRequest.getDefaultInstance(), this::compact, "kv/compaction");
  }

  /** The reply's head is a {@code RangeResponse}, and its items are the keys. */
  public CompletableFuture<Reply> range(Origin from, RangeRequest request) {
    Requests.check(request);
    return backend
        .keys(from, request.getSerializable())
        .thenCompose(keys -> {
          backend.rightsOf(from).check(request);
          RangeQuery query = new RangeQuery(keys, request);
          return query.isLarge()
              ? CompletableFuture.supplyAsync(() -> from.ifWaiting(() -> reply(query)), readers)
              : CompletableFuture.completedFuture(reply(query));
        });
  }

  private Reply reply(RangeQuery query) {
    RangeQuery.Answer answer = query.answer();
    long revision = answer.head().getHeader().getRevision();
    RangeResponse head = answer.head().toBuilder().setHeader(backend.header(revision)).build();
    return Reply.of(head, RangeResponse.KVS_FIELD_NUMBER, answer.kvs());
  }

  public CompletableFuture<PutResponse> put(Origin from, PutRequest request) {
    Requests.check(request);
    return backend.propose(
        from, StoreCommand.newBuilder().setPut(request), PutResponse.getDefaultInstance());
  }

  public CompletableFuture<DeleteRangeResponse> delete(Origin from, DeleteRangeRequest request) {
    Requests.check(request);
    return backend.propose(
        from,
        StoreCommand.newBuilder().setDeleteRange(request),
        DeleteRangeResponse.getDefaultInstance());
  }

  public CompletableFuture<TxnResponse> txn(Origin from, TxnRequest given) {
    Requests.check(given, backend.limits().txnOperations());
    TxnRequest request = NegativeRevisions.marked(given, backend.machine().keys().compacted());
    if (Requests.isReadOnly(request)) {
      return backend
          .keys(from, Requests.isSerializable(request))
          .thenApplyAsync(keys -> from.ifWaiting(() -> read(from, request, keys)), readers);
    }
    return backend.propose(
        from, StoreCommand.newBuilder().setTxn(request), TxnResponse.getDefaultInstance());
  }

  private TxnResponse read(Origin from, TxnRequest request, Keyspace keys) {
    backend.rightsOf(from).check(request, _ -> List.of());
    return backend.withIdentity(Transaction.read(keys, request));
  }

  public CompletableFuture<EmptyResponse> compact(Origin from, CompactionRequest request) {
    return backend.propose(
        from, StoreCommand.newBuilder().setCompact(request), EmptyResponse.getDefaultInstance());
  }
}
