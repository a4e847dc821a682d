package io.quorate.store.service;

import io.quorate.node.GroupReport;
import io.quorate.node.GroupStatus;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.RangeQuery;
import io.quorate.store.proto.AlarmMember;
import io.quorate.store.proto.AlarmRequest;
import io.quorate.store.proto.AlarmResponse;
import io.quorate.store.proto.AlarmType;
import io.quorate.store.proto.ClusterProto;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.HashRequest;
import io.quorate.store.proto.HashResponse;
import io.quorate.store.proto.MoveLeaderRequest;
import io.quorate.store.proto.StatusResponse;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.status.EtcdError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Status, hashes, alarms, snapshots and the choice of the leader. */
final class MaintenanceService {

  /** The etcd whose behaviour this is. Kubernetes and Patroni choose their requests by it. */
  static final String ETCD_VERSION = "3.6.0";

  private static final EmptyRequest NOTHING = EmptyRequest.getDefaultInstance();
  private static final int SNAPSHOTS_MAX = 2;

  private final Backend backend;
  private final Semaphore snapshots = new Semaphore(SNAPSHOTS_MAX);

  MaintenanceService(Backend backend) {
    this.backend = backend;
  }

  /** Both hashes have the same path in etcd 3.4, where it reaches the one without a revision. */
  void addTo(RpcRoutes routes) {
    Api.of(routes, ClusterProto.getDescriptor(), "Maintenance")
        .unary("Status", NOTHING, (from, _) -> status(from), "maintenance/status")
        .unary("Alarm", AlarmRequest.getDefaultInstance(), this::alarm, "maintenance/alarm")
        .unary("Defragment", NOTHING, (from, _) -> defragment(from), "maintenance/defragment")
        .unary("Hash", NOTHING, (from, _) -> hash(from, 0), "maintenance/hash")
        .unary(
            "HashKV",
            HashRequest.getDefaultInstance(),
            (from, request) -> hash(from, request.getRevision()),
            "maintenance/hashkv")
        .stream(
            "Snapshot",
            NOTHING,
            call -> new SnapshotCall(backend, snapshots, call),
            "maintenance/snapshot")
        .unary(
            "MoveLeader",
            MoveLeaderRequest.getDefaultInstance(),
            this::moveLeader,
            "maintenance/transfer-leadership");
  }

  private CompletableFuture<StatusResponse> status(Origin from) {
    return backend.await(from, backend.group().report()).thenApply(this::status);
  }

  private StatusResponse status(GroupReport report) {
    GroupStatus status = backend.group().status();
    long bytes = backend.machine().keys().bytes();
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(backend.header())
            .setVersion(ETCD_VERSION)
            .setStorageVersion(ETCD_VERSION)
            .setDbSize(bytes)
            .setDbSizeInUse(bytes)
            .setDbSizeQuota(backend.limits().memoryBytes())
            .setLeader(status.leader())
            .setRaftTerm(report.ballot().round())
            .setRaftIndex(report.chosenSlot())
            .setRaftAppliedIndex(report.appliedSlot())
            .setIsLearner(status.learners().contains(status.self()));
    if (status.leader() == 0) {
      response.addErrors(EtcdError.NO_LEADER.message());
    }
    backend
        .machine()
        .cluster()
        .alarms()
        .forEach(each -> response.addErrors("alarm:" + each.getAlarm()));
    status.problem().ifPresent(response::addErrors);
    return response.build();
  }

  private CompletableFuture<AlarmResponse> alarm(Origin from, AlarmRequest request) {
    if (request.getAction() != AlarmRequest.Action.GET) {
      return backend.propose(
          from, StoreCommand.newBuilder().setAlarm(request), AlarmResponse.getDefaultInstance());
    }
    return backend
        .keys(from, false)
        .thenApply(_ ->
            AlarmResponse.newBuilder()
                .setHeader(backend.header())
                .addAllAlarms(alarms(request.getAlarm()))
                .build());
  }

  private List<AlarmMember> alarms(AlarmType type) {
    return backend.machine().cluster().alarms().stream()
        .filter(each -> type == AlarmType.NONE || each.getAlarm() == type)
        .toList();
  }

  /** A compaction frees its memory at once, and snapshots have no holes. */
  private CompletableFuture<EmptyResponse> defragment(Origin from) {
    backend.rightsOf(from).requireRoot();
    return CompletableFuture.completedFuture(done());
  }

  private CompletableFuture<HashResponse> hash(Origin from, long revision) {
    backend.rightsOf(from).requireRoot();
    Keyspace keys = backend.machine().keys();
    long upTo = RangeQuery.readable(keys, revision);
    return CompletableFuture.completedFuture(
        HashResponse.newBuilder()
            .setHeader(backend.header(keys.revision()))
            .setHash(Long.hashCode(keys.digest(upTo)))
            .setCompactRevision(keys.compacted())
            .setHashRevision(upTo)
            .build());
  }

  private CompletableFuture<EmptyResponse> moveLeader(Origin from, MoveLeaderRequest request) {
    backend.rightsOf(from).requireRoot();
    long target = request.getTargetID();
    if (backend.group().status().voters().stream().noneMatch(voter -> voter == target)) {
      throw EtcdError.BAD_TRANSFEREE.exception();
    }
    return backend
        .await(from, backend.group().transferLeadership((int) target))
        .thenApply(_ -> done());
  }

  private EmptyResponse done() {
    return EmptyResponse.newBuilder().setHeader(backend.header()).build();
  }
}
