package io.quorate.store.service;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.CampaignRequest;
import io.quorate.store.proto.CampaignResponse;
import io.quorate.store.proto.ElectionProto;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.LeaderKey;
import io.quorate.store.proto.LeaderRequest;
import io.quorate.store.proto.LeaderResponse;
import io.quorate.store.proto.ProclaimRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.ResignRequest;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.status.EtcdError;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Elections among clients: a lock whose holder publishes a value. */
final class ElectionService {

  private final Services services;

  ElectionService(Services services) {
    this.services = services;
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, ElectionProto.getDescriptor(), "Election").stream(
            "Campaign",
            CampaignRequest.getDefaultInstance(),
            call -> request -> campaign(call, request),
            "election/campaign")
        .unary(
            "Proclaim", ProclaimRequest.getDefaultInstance(), this::proclaim, "election/proclaim")
        .unary("Leader", LeaderRequest.getDefaultInstance(), this::leader, "election/leader")
        .stream("Observe", LeaderRequest.getDefaultInstance(), Observation::new, "election/observe")
        .unary("Resign", ResignRequest.getDefaultInstance(), this::resign, "election/resign");
  }

  private void campaign(RpcCall call, CampaignRequest request) {
    new Contender(services, call, request.getName(), ElectionService::elected)
        .enter(request.getLease(), request.getValue());
  }

  private static Reply elected(ResponseHeader header, LeaderKey place) {
    return Reply.of(CampaignResponse.newBuilder().setHeader(header).setLeader(place).build());
  }

  private CompletableFuture<EmptyResponse> proclaim(Origin from, ProclaimRequest request) {
    requireLeader(request.hasLeader());
    LeaderKey leader = request.getLeader();
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(leader.getKey())
            .setValue(request.getValue())
            .setLease(leader.getLease());
    TxnRequest txn =
        TxnRequest.newBuilder()
            .addCompare(Contender.isCreatedAt(leader.getKey(), leader.getRev()))
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .build();
    return services.kv().txn(from, txn).thenApply(ElectionService::proclaimed);
  }

  private static EmptyResponse proclaimed(TxnResponse response) {
    if (!response.getSucceeded()) {
      throw EtcdError.ELECTION_NOT_LEADER.exception();
    }
    return done(response);
  }

  private CompletableFuture<EmptyResponse> resign(Origin from, ResignRequest request) {
    requireLeader(request.hasLeader());
    return services
        .kv()
        .txn(from, Contender.deleting(request.getLeader()))
        .thenApply(ElectionService::done);
  }

  private static void requireLeader(boolean isGiven) {
    if (!isGiven) {
      throw EtcdError.LEADER_MISSING.exception();
    }
  }

  private static EmptyResponse done(TxnResponse response) {
    return EmptyResponse.newBuilder().setHeader(response.getHeader()).build();
  }

  private CompletableFuture<LeaderResponse> leader(Origin from, LeaderRequest request) {
    return readable(from, request.getName())
        .thenApply(keys -> {
          KeyVersion leader = leaderOf(request.getName(), keys, keys.revision());
          if (leader == null) {
            throw EtcdError.ELECTION_NO_LEADER.exception();
          }
          return announcing(leader, keys.revision());
        });
  }

  private CompletableFuture<Keyspace> readable(Origin from, ByteString name) {
    Backend backend = services.backend();
    return backend
        .keys(from, false)
        .thenApply(keys -> {
          backend.rightsOf(from).requireRead(Contender.keysOf(name));
          return keys;
        });
  }

  private static @Nullable KeyVersion leaderOf(ByteString name, Keyspace keys, long revision) {
    KeyVersion oldest = null;
    for (KeyVersion each : keys.range(Contender.keysOf(name), revision)) {
      oldest = oldest == null || each.createRevision() < oldest.createRevision() ? each : oldest;
    }
    return oldest;
  }

  private LeaderResponse announcing(KeyVersion leader, long revision) {
    ResponseHeader header = services.backend().header(revision);
    return LeaderResponse.newBuilder().setHeader(header).setKv(leader.toMessage(true)).build();
  }

  /** Tells each leader and each value that one proclaims, in order. */
  private final class Observation implements RpcCall.Listener<LeaderRequest> {
    private final RpcCall call;
    private final WatchSession session;
    private ByteString name = ByteString.EMPTY;
    private @Nullable KeyVersion announced;

    Observation(RpcCall call) {
      services.backend().stopGuard().add(call);
      this.call = call;
      this.session = services.watches().open(call.executor(), call::isWritable, this::onResponse);
      call.whenClosed(session::close);
    }

    @Override
    public void onRequest(LeaderRequest request) {
      name = request.getName();
      call.await(readable(Origin.of(call), name), this::start);
    }

    private void start(Keyspace keys) {
      announce(keys, keys.revision());
      if (!call.isEnded()) {
        ByteString prefix = Contender.prefix(name);
        session
            .current()
            .create(
                WatchCreateRequest.newBuilder()
                    .setKey(prefix)
                    .setRangeEnd(KeyRange.prefixEnd(prefix))
                    .setStartRevision(keys.revision() + 1)
                    .build());
      }
    }

    private void onResponse(WatchResponse head, List<Event> events) {
      Keyspace keys = services.backend().machine().keys();
      if (keys.isUnloaded()) {
        call.fail(EtcdError.COMPACTED.exception());
        return;
      }
      events.stream()
          .mapToLong(event -> Math.max(event.getKv().getModRevision(), keys.compacted()))
          .distinct()
          .forEach(revision -> announce(keys, revision));
      if (head.getCanceled()) {
        call.fail(EtcdError.COMPACTED.exception());
      }
    }

    private void announce(Keyspace keys, long revision) {
      KeyVersion leader = leaderOf(name, keys, revision);
      if (leader != null && (announced == null || !isSame(leader, announced))) {
        announced = leader;
        call.send(Reply.of(announcing(leader, revision)));
      }
    }

    private static boolean isSame(KeyVersion one, KeyVersion other) {
      return one.revision() == other.revision() && Arrays.equals(one.key(), other.key());
    }

    @Override
    public void onWritable() {
      session.resume();
    }
  }
}
