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
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.rpc.RpcRoutes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Leases. Renewals go through the log, where those of many clients share a slot. */
public final class LeaseService {

  private static final int OPEN_RENEWALS_MAX = 1_000;

  private final Backend backend;

  LeaseService(Backend backend) {
    this.backend = backend;
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, LeaseProto.getDescriptor(), "Lease")
        .unary("LeaseGrant", LeaseGrantRequest.getDefaultInstance(), this::grant, "lease/grant")
        .unary(
            "LeaseRevoke",
            LeaseId.getDefaultInstance(),
            this::revoke,
            "lease/revoke",
            "kv/lease/revoke")
        .stream("LeaseKeepAlive", LeaseId.getDefaultInstance(), Renewals::new, "lease/keepalive")
        .unary(
            "LeaseTimeToLive",
            LeaseTimeToLiveRequest.getDefaultInstance(),
            this::timeToLive,
            "lease/timetolive",
            "kv/lease/timetolive")
        .unary(
            "LeaseLeases",
            EmptyRequest.getDefaultInstance(),
            this::list,
            "lease/leases",
            "kv/lease/leases");
  }

  /** Draws an id if the request has none. */
  public CompletableFuture<LeaseResponse> grant(Origin from, LeaseGrantRequest request) {
    LeaseGrantRequest.Builder grant = request.toBuilder();
    if (request.getID() == 0) {
      grant.setID(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
    }
    return propose(from, StoreCommand.newBuilder().setLeaseGrant(grant));
  }

  public CompletableFuture<EmptyResponse> revoke(Origin from, LeaseId lease) {
    return backend.propose(
        from, StoreCommand.newBuilder().setLeaseRevoke(lease), EmptyResponse.getDefaultInstance());
  }

  public CompletableFuture<LeaseResponse> keepAlive(Origin from, LeaseId lease) {
    return propose(from, StoreCommand.newBuilder().setLeaseKeepAlive(lease));
  }

  /** Only a command learns the time, and an older time would promise more than is left. */
  private CompletableFuture<LeaseResponse> timeToLive(Origin from, LeaseTimeToLiveRequest request) {
    return propose(from, StoreCommand.newBuilder().setLeaseTimeToLive(request));
  }

  private CompletableFuture<LeaseLeasesResponse> list(Origin from, EmptyRequest request) {
    return backend.query(
        from,
        StoreCommand.newBuilder().setLeaseList(request),
        LeaseLeasesResponse.getDefaultInstance());
  }

  private CompletableFuture<LeaseResponse> propose(Origin from, StoreCommand.Builder command) {
    return backend.propose(from, command, LeaseResponse.getDefaultInstance());
  }

  /** One stream of renewals. The group answers one thread's commands in their order. */
  private final class Renewals implements RpcCall.Listener<LeaseId> {
    private final RpcCall call;
    private final Origin from;
    private int open;
    private boolean isLast;

    Renewals(RpcCall call) {
      backend.stopGuard().add(call);
      this.call = call;
      this.from = Origin.of(call);
    }

    @Override
    public void onRequest(LeaseId lease) {
      open++;
      call.await(keepAlive(from, lease), this::answer);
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
        call.setPaused(open >= OPEN_RENEWALS_MAX || call.hasBacklog());
      }
    }
  }
}
