package io.quorate.store.service;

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
import io.quorate.store.rpc.Routes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Reads and writes. Reads run on a frozen keyspace, so that none holds up the state machine. */
public final class KvService {

  private final Backend backend;
  private final Executor workers;

  /**
   * Serves one member's keys.
   *
   * @param workers run the reads that may take long
   */
  public KvService(Backend backend, Executor workers) {
    this.backend = backend;
    this.workers = workers;
  }

  public void addTo(Routes routes) {
    routes
        .service(KvProto.getDescriptor().findServiceByName("KV"))
        .unary(
            "Range",
            RangeRequest.getDefaultInstance(),
            (call, request) -> range(request, call.executor()),
            "kv/range")
        .unary(
            "Put",
            PutRequest.getDefaultInstance(),
            (call, request) -> put(request, call.executor()).thenApply(Reply::of),
            "kv/put")
        .unary(
            "DeleteRange",
            DeleteRangeRequest.getDefaultInstance(),
            (call, request) -> delete(request, call.executor()).thenApply(Reply::of),
            "kv/deleterange")
        .unary(
            "Txn",
            TxnRequest.getDefaultInstance(),
            (call, request) -> txn(request, call.executor()).thenApply(Reply::of),
            "kv/txn")
        .unary(
            "Compact",
            CompactionRequest.getDefaultInstance(),
            (call, request) -> compact(request, call.executor()).thenApply(Reply::of),
            "kv/compaction");
  }

  /** The reply's head is a {@code RangeResponse}, and its items are the keys. */
  public CompletableFuture<Reply> range(RangeRequest request, Executor executor) {
    Requests.check(request);
    return backend
        .keys(request.getSerializable(), executor)
        .thenCompose(
            keys -> {
              RangeQuery query = new RangeQuery(keys, request);
              return query.isLarge()
                  ? CompletableFuture.supplyAsync(() -> reply(query), workers)
                  : CompletableFuture.completedFuture(reply(query));
            });
  }

  private Reply reply(RangeQuery query) {
    RangeQuery.Answer answer = query.answer();
    long revision = answer.head().getHeader().getRevision();
    RangeResponse head = answer.head().toBuilder().setHeader(backend.header(revision)).build();
    return Reply.of(head, RangeResponse.KVS_FIELD_NUMBER, answer.kvs());
  }

  public CompletableFuture<PutResponse> put(PutRequest request, Executor executor) {
    Requests.check(request);
    return backend.propose(
        StoreCommand.newBuilder().setPut(request), PutResponse.getDefaultInstance(), executor);
  }

  public CompletableFuture<DeleteRangeResponse> delete(
      DeleteRangeRequest request, Executor executor) {
    Requests.check(request);
    return backend.propose(
        StoreCommand.newBuilder().setDeleteRange(request),
        DeleteRangeResponse.getDefaultInstance(),
        executor);
  }

  public CompletableFuture<TxnResponse> txn(TxnRequest request, Executor executor) {
    Requests.check(request, backend.limits().txnOperations());
    if (Requests.isReadOnly(request)) {
      return backend
          .keys(Requests.isSerializable(request), workers)
          .thenApplyAsync(keys -> backend.withIdentity(Transaction.read(keys, request)), workers);
    }
    return backend.propose(
        StoreCommand.newBuilder().setTxn(request), TxnResponse.getDefaultInstance(), executor);
  }

  public CompletableFuture<EmptyResponse> compact(CompactionRequest request, Executor executor) {
    return backend.propose(
        StoreCommand.newBuilder().setCompact(request),
        EmptyResponse.getDefaultInstance(),
        executor);
  }
}
