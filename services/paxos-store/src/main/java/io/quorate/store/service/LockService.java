package io.quorate.store.service;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.LeaderKey;
import io.quorate.store.proto.LockProto;
import io.quorate.store.proto.LockRequest;
import io.quorate.store.proto.LockResponse;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.UnlockRequest;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.rpc.RpcRoutes;
import java.util.concurrent.CompletableFuture;

/** Locks. A holder can lose one without noticing, so only a compare on its key fences a write. */
final class LockService {

  private final Services services;

  LockService(Services services) {
    this.services = services;
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, LockProto.getDescriptor(), "Lock").stream(
            "Lock", LockRequest.getDefaultInstance(), call -> each -> lock(call, each), "lock/lock")
        .unary("Unlock", UnlockRequest.getDefaultInstance(), this::unlock, "lock/unlock");
  }

  private void lock(RpcCall call, LockRequest request) {
    new Contender(services, call, request.getName(), LockService::locked)
        .enter(request.getLease(), ByteString.EMPTY);
  }

  private static Reply locked(ResponseHeader header, LeaderKey place) {
    return Reply.of(LockResponse.newBuilder().setHeader(header).setKey(place.getKey()).build());
  }

  private CompletableFuture<EmptyResponse> unlock(Origin from, UnlockRequest request) {
    return services
        .kv()
        .delete(from, DeleteRangeRequest.newBuilder().setKey(request.getKey()).build())
        .thenApply(done -> EmptyResponse.newBuilder().setHeader(done.getHeader()).build());
  }
}
