package io.quorate.store.service;

import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.LeaseId;
import io.quorate.store.proto.LeaseLeasesResponse;
import io.quorate.store.proto.LeaseProto;
import io.quorate.store.proto.LeaseResponse;
import io.quorate.store.proto.LeaseTimeToLiveRequest;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.rpc.Call;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.Routes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;

/** Leases. Renewals go through the log, where those of many clients share a slot. */
public final class LeaseService {

  private static final int OPEN_RENEWALS_MAX = 1_000;

  private final Backend backend;

  public LeaseService(Backend backend) {
    this.backend = backend;
  }

  public void addTo(Routes routes) {
    routes
        .service(LeaseProto.getDescriptor().findServiceByName("Lease"))
        .unary(
            "LeaseGrant",
            LeaseGrantRequest.getDefaultInstance(),
            (call, request) -> grant(request, call.executor()).thenApply(Reply::of),
            "lease/grant")
        .unary(
            "LeaseRevoke",
            LeaseId.getDefaultInstance(),
            (call, request) -> revoke(request, call.executor()).thenApply(Reply::of),
            "lease/revoke",
            "kv/lease/revoke")
        .stream("LeaseKeepAlive", LeaseId.getDefaultInstance(), Renewals::new, "lease/keepalive")
        .unary(
            "LeaseTimeToLive",
            LeaseTimeToLiveRequest.getDefaultInstance(),
            (call, request) -> timeToLive(request, call.executor()).thenApply(Reply::of),
            "lease/timetolive",
            "kv/lease/timetolive")
        .unary(
            "LeaseLeases",
            EmptyRequest.getDefaultInstance(),
            (call, _) -> list(call.executor()).thenApply(Reply::of),
            "lease/leases",
            "kv/lease/leases");
  }

  /** Draws an id if the request has none. */
  public CompletableFuture<LeaseResponse> grant(LeaseGrantRequest request, Executor executor) {
    LeaseGrantRequest.Builder grant = request.toBuilder();
    if (request.getID() == 0) {
      grant.setID(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
    }
    return propose(StoreCommand.newBuilder().setLeaseGrant(grant), executor);
  }

  public CompletableFuture<EmptyResponse> revoke(LeaseId lease, Executor executor) {
    return backend.propose(
        StoreCommand.newBuilder().setLeaseRevoke(lease),
        EmptyResponse.getDefaultInstance(),
        executor);
  }

  public CompletableFuture<LeaseResponse> keepAlive(LeaseId lease, Executor executor) {
    return propose(StoreCommand.newBuilder().setLeaseKeepAlive(lease), executor);
  }

  /** Only a command learns the time, and an older time would promise more than is left. */
  public CompletableFuture<LeaseResponse> timeToLive(
      LeaseTimeToLiveRequest request, Executor executor) {
    return propose(StoreCommand.newBuilder().setLeaseTimeToLive(request), executor);
  }

  private CompletableFuture<LeaseLeasesResponse> list(Executor executor) {
    return backend.query(
        StoreCommand.newBuilder().setLeaseList(EmptyRequest.getDefaultInstance()),
        LeaseLeasesResponse.getDefaultInstance(),
        executor);
  }

  private CompletableFuture<LeaseResponse> propose(
      StoreCommand.Builder command, Executor executor) {
    return backend.propose(command, LeaseResponse.getDefaultInstance(), executor);
  }

  /** One stream of renewals. The group answers one thread's commands in their order. */
  private final class Renewals implements Call.Listener<LeaseId> {
    private final Call call;
    private int open;
    private boolean isLast;

    Renewals(Call call) {
      this.call = call;
    }

    @Override
    public void onRequest(LeaseId lease) {
      open++;
      call.await(keepAlive(lease, call.executor()), this::answer);
      adjust();
    }

    private void answer(LeaseResponse response) {
      open--;
      call.send(Reply.of(response));
      adjust();
    }

    @Override
    public void onEndOfRequests() {
      isLast = true;
      adjust();
    }

    @Override
    public void onWritable() {
      adjust();
    }

    private void adjust() {
      if (isLast && open == 0) {
        call.finish();
      } else {
        call.setPaused(open >= OPEN_RENEWALS_MAX || !call.isWritable());
      }
    }
  }
}
