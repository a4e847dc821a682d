package io.quorate.store.service;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.LeaderKey;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.EtcdError;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A call that waits for a lock or for an election. It puts a key with its lease under the name, and
 * has won when no older key is left there. Clients that lock by themselves use the same keys.
 */
final class Contender {

  /** For a request that brings no lease, as in etcd. */
  private static final long DEFAULT_TTL_SECONDS = 60;

  private static final int WITHDRAWALS_MAX = 100;

  private final Services services;
  private final RpcCall call;
  private final Origin from;
  private final ByteString name;
  private final BiFunction<ResponseHeader, LeaderKey, Reply> victory;
  private @Nullable WatchSession waiting;

  /** False for a key that an earlier call has put, unless it waits: that call may hold the lock. */
  private boolean mayWithdraw;

  /**
   * Prepares to contend.
   *
   * @param victory makes the reply with which the call ends
   */
  Contender(
      Services services,
      RpcCall call,
      ByteString name,
      BiFunction<ResponseHeader, LeaderKey, Reply> victory) {
    this.services = services;
    this.call = call;
    this.from = Origin.of(call);
    this.name = name;
    this.victory = victory;
  }

  /** What the keys of a name begin with. */
  static ByteString prefix(ByteString name) {
    return name.concat(ByteString.copyFromUtf8("/"));
  }

  static KeyRange keysOf(ByteString name) {
    return KeyRange.of(prefix(name), KeyRange.prefixEnd(prefix(name)));
  }

  static Compare.Builder isCreatedAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setCreateRevision(revision);
  }

  /** Joins the queue; if the lease is in it already, its key keeps its place and gets the value. */
  void enter(long lease, ByteString value) {
    if (lease == 0) {
      LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(DEFAULT_TTL_SECONDS).build();
      call.await(services.leases().grant(from, grant), got -> enter(got.getID(), value));
      return;
    }
    ByteString key = prefix(name).concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    RequestOp.Builder put =
        RequestOp.newBuilder()
            .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease));
    Compare.Builder hasValue =
        Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.VALUE).setValue(value);
    TxnRequest txn =
        TxnRequest.newBuilder()
            .addCompare(isCreatedAt(key, 0))
            .addSuccess(put)
            .addFailure(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
            .addFailure(
                RequestOp.newBuilder()
                    .setRequestTxn(TxnRequest.newBuilder().addCompare(hasValue).addFailure(put)))
            .build();
    LeaderKey.Builder place = LeaderKey.newBuilder().setName(name).setKey(key).setLease(lease);
    call.await(
        services.kv().txn(from, txn),
        response -> {
          mayWithdraw = response.getSucceeded();
          entered(place.setRev(createRevision(response)).build());
        });
  }

  private static long createRevision(TxnResponse response) {
    return response.getSucceeded()
        ? response.getHeader().getRevision()
        : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
  }

  private void entered(LeaderKey place) {
    call.whenClosed(() -> leave(place));
    services.backend().stopGuard().add(call);
    look(place);
  }

  /** A call that has been cancelled or has failed must not hold up those behind it. */
  private void leave(LeaderKey place) {
    stopWaiting();
    if (mayWithdraw) {
      withdraw(place, WITHDRAWALS_MAX);
    }
  }

  /** The call may have failed for want of a leader, while its lease is renewed elsewhere. */
  private void withdraw(LeaderKey place, int attempts) {
    var _ =
        services
            .kv()
            .txn(Origin.local(Runnable::run), deleting(place))
            .whenComplete((_, failure) -> {
              if (failure != null && attempts > 1) {
                Runnable again = () -> withdraw(place, attempts - 1);
                var _ = call.executor().schedule(again, 1, TimeUnit.SECONDS);
              }
            });
  }

  /** Deletes the key, unless it has been created anew. */
  static TxnRequest deleting(LeaderKey place) {
    return TxnRequest.newBuilder()
        .addCompare(isCreatedAt(place.getKey(), place.getRev()))
        .addSuccess(
            RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(place.getKey())))
        .build();
  }

  private void look(LeaderKey place) {
    call.await(services.backend().keys(from, false), keys -> decide(place, keys));
  }

  /** Its own key is checked every time, since its lease may have ended while it waited. */
  private void decide(LeaderKey place, Keyspace keys) {
    if (call.isEnded()) {
      return;
    }
    services.backend().rightsOf(from).requireRead(keysOf(name));
    KeyVersion own = keys.get(place.getKey().toByteArray());
    if (own == null || own.createRevision() != place.getRev()) {
      throw EtcdError.SESSION_EXPIRED.exception();
    }
    KeyVersion ahead = null;
    for (KeyVersion other : keys.range(keysOf(name), keys.revision())) {
      if (other.createRevision() < own.createRevision()
          && (ahead == null || other.createRevision() > ahead.createRevision())) {
        ahead = other;
      }
    }
    if (ahead != null) {
      mayWithdraw = true;
      awaitDelete(place, List.of(own, ahead), keys.revision());
      return;
    }
    mayWithdraw = false;
    call.finish(victory.apply(services.backend().header(keys.revision()), place));
  }

  private void awaitDelete(LeaderKey place, List<KeyVersion> either, long after) {
    WatchSession session =
        services.watches().open(call.executor(), () -> true, (head, _) -> onResponse(place, head));
    waiting = session;
    for (KeyVersion version : either) {
      session
          .current()
          .create(
              WatchCreateRequest.newBuilder()
                  .setKey(ByteString.copyFrom(version.key()))
                  .setStartRevision(after + 1)
                  .addFilters(WatchCreateRequest.FilterType.NOPUT)
                  .build());
    }
  }

  private void onResponse(LeaderKey place, WatchResponse head) {
    WatchSession session = waiting;
    if (!head.getCreated() && session != null) {
      waiting = null;
      call.executor().execute(session::close);
      look(place);
    }
  }

  private void stopWaiting() {
    if (waiting != null) {
      waiting.close();
      waiting = null;
    }
  }
}
