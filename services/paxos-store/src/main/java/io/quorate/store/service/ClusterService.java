package io.quorate.store.service;

import io.quorate.node.Group;
import io.quorate.node.GroupReport;
import io.quorate.node.RefusedException;
import io.quorate.store.proto.ClusterProto;
import io.quorate.store.proto.Member;
import io.quorate.store.proto.MemberAddRequest;
import io.quorate.store.proto.MemberAddResponse;
import io.quorate.store.proto.MemberListRequest;
import io.quorate.store.proto.MemberRequest;
import io.quorate.store.proto.MembersResponse;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.status.EtcdError;
import io.quorate.trunk.config.Address;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The group's members in etcd's terms: a member's id is its node's, and its peer URL its trunk. */
final class ClusterService {

  private static final MemberRequest MEMBER = MemberRequest.getDefaultInstance();

  private final Backend backend;
  private final Group group;
  private final Member self;
  private final PeerUrls peerUrls;

  /**
   * Serves one member.
   *
   * @param self what it says of itself
   */
  ClusterService(Backend backend, Member self, PeerUrls peerUrls) {
    this.peerUrls = peerUrls;
    this.backend = backend;
    this.group = backend.group();
    this.self = self;
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, ClusterProto.getDescriptor(), "Cluster")
        .unary(
            "MemberList", MemberListRequest.getDefaultInstance(), this::list, "cluster/member/list")
        .unary("MemberAdd", MemberAddRequest.getDefaultInstance(), this::add, "cluster/member/add")
        .unary("MemberRemove", MEMBER, this::remove, "cluster/member/remove")
        .unary("MemberUpdate", MEMBER, this::update, "cluster/member/update")
        .unary("MemberPromote", MEMBER, this::promote, "cluster/member/promote");
  }

  /** Clients ask for it to find the members, before they authenticate. */
  private CompletableFuture<MembersResponse> list(Origin from, MemberListRequest request) {
    return backend.keys(from, !request.getLinearizable()).thenCompose(_ -> members(from));
  }

  private CompletableFuture<MembersResponse> members(Origin from) {
    return backend
        .await(from, group.report())
        .thenApply(report ->
            MembersResponse.newBuilder()
                .setHeader(backend.header())
                .addAllMembers(report.members().stream().map(this::describe).toList())
                .build());
  }

  /** A member that has never run has no name, by which clients know that it has not started. */
  private Member describe(GroupReport.Member member) {
    Optional<Member> published =
        member.id() == self.getID()
            ? Optional.of(self)
            : backend.machine().cluster().member(member.id()).map(LongCommands::plain);
    return published.orElse(Member.getDefaultInstance()).toBuilder()
        .setID(member.id())
        .addAllPeerURLs(member.address().map(peerUrls::of).stream().toList())
        .setIsLearner(member.role() == GroupReport.Role.LEARNER)
        .build();
  }

  /** Every new member starts as a learner, so that adding one never costs the majority. */
  private CompletableFuture<MemberAddResponse> add(Origin from, MemberAddRequest request) {
    Address address = address(request.getPeerURLsList());
    return reportForRoot(from)
        .thenCompose(report -> {
          requireUnused(address, 0, report);
          StoreCommand.Builder reserve =
              StoreCommand.newBuilder().setReserveMemberId(report.members().getLast().id());
          return backend.propose(from, reserve, MemberAddResponse.getDefaultInstance());
        })
        .thenCompose(reserved -> add(from, (int) reserved.getMember().getID(), address, request));
  }

  private CompletableFuture<MemberAddResponse> add(
      Origin from, int id, Address address, MemberAddRequest request) {
    Member added =
        Member.newBuilder()
            .setID(id)
            .addAllPeerURLs(request.getPeerURLsList())
            .setIsLearner(request.getIsLearner())
            .build();
    return backend
        .await(from, group.addLearner(id, address.toString()))
        .thenCompose(_ -> request.getIsLearner() ? members(from) : makeVoter(from, id))
        .thenApply(all ->
            MemberAddResponse.newBuilder()
                .setHeader(all.getHeader())
                .setMember(added)
                .addAllMembers(all.getMembersList())
                .build());
  }

  /** If the group refuses another voter, no learner is left behind. */
  private CompletableFuture<MembersResponse> makeVoter(Origin from, int id) {
    CompletableFuture<Void> promotion = group.promote(id);
    return begun(from, promotion)
        .exceptionallyCompose(failure ->
            isInvalid(promotion)
                ? backend
                    .await(from, group.remove(id))
                    .thenCompose(_ -> CompletableFuture.failedFuture(failure))
                : CompletableFuture.failedFuture(failure));
  }

  private static boolean isInvalid(CompletableFuture<?> change) {
    return change.isCompletedExceptionally()
        && change.exceptionNow() instanceof RefusedException refusal
        && refusal.reason() == RefusedException.Reason.INVALID_CHANGE;
  }

  /** For a change that completes only when a node runs: answers once it is in the log. */
  private CompletableFuture<MembersResponse> begun(Origin from, CompletableFuture<Void> change) {
    return backend
        .tick(from.executor())
        .thenCompose(_ ->
            change.isDone() ? backend.await(from, change) : CompletableFuture.completedFuture(null))
        .thenCompose(_ -> members(from));
  }

  private CompletableFuture<MembersResponse> remove(Origin from, MemberRequest request) {
    return change(from, request, member -> group.remove(member.id()));
  }

  private CompletableFuture<MembersResponse> promote(Origin from, MemberRequest request) {
    return change(
        from,
        request,
        member -> {
          if (member.role() != GroupReport.Role.LEARNER) {
            throw EtcdError.NOT_A_LEARNER.exception();
          }
          if (!member.connected()) {
            throw EtcdError.LEARNER_NOT_READY.exception();
          }
          return group.promote(member.id());
        });
  }

  private CompletableFuture<MembersResponse> change(
      Origin from,
      MemberRequest request,
      Function<GroupReport.Member, CompletableFuture<Void>> change) {
    return reportForRoot(from)
        .thenCompose(report -> backend.await(from, change.apply(find(request.getID(), report))))
        .thenCompose(_ -> members(from));
  }

  private CompletableFuture<MembersResponse> update(Origin from, MemberRequest request) {
    Address address = address(request.getPeerURLsList());
    return reportForRoot(from)
        .thenCompose(report -> {
          GroupReport.Member member = find(request.getID(), report);
          requireUnused(address, member.id(), report);
          return member.role() == GroupReport.Role.LEARNER
              ? moveLearner(from, member.id(), address.toString())
              : begun(from, group.add(member.id(), address.toString()));
        });
  }

  /** A new voter looks like a learner until it has caught up, but the group knows what it is. */
  private CompletableFuture<MembersResponse> moveLearner(Origin from, int id, String address) {
    CompletableFuture<Void> change = group.addLearner(id, address);
    return begun(from, change)
        .exceptionallyCompose(failure ->
            isInvalid(change)
                ? begun(from, group.add(id, address))
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<GroupReport> reportForRoot(Origin from) {
    return backend.asRoot(from).thenCompose(_ -> backend.await(from, group.report()));
  }

  private static GroupReport.Member find(long id, GroupReport report) {
    return report.members().stream()
        .filter(member -> member.id() == id)
        .findFirst()
        .orElseThrow(EtcdError.MEMBER_NOT_FOUND::exception);
  }

  private void requireUnused(Address address, int except, GroupReport report) {
    if (report.members().stream()
        .anyMatch(each ->
            each.id() != except
                && each.address().map(peerUrls::shown).equals(Optional.of(address)))) {
      throw EtcdError.PEER_URL_EXISTS.exception();
    }
  }

  /**
   * A node has one address. Its own settings say whether it has TLS, but etcd's clients insist on a
   * scheme.
   */
  private static Address address(List<String> urls) {
    try {
      if (urls.size() == 1) {
        return Url.parse(urls.getFirst()).address();
      }
    } catch (IllegalArgumentException _) {
      // The same error as for none, or several.
    }
    throw EtcdError.BAD_MEMBER_URLS.exception();
  }
}
