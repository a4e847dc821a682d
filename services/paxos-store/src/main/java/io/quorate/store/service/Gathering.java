package io.quorate.store.service;

import static io.quorate.store.service.RestoredMembers.FIRST;

import io.quorate.base.file.BadFile;
import io.quorate.node.GroupStatus;
import io.quorate.node.NodeConfig;
import io.quorate.node.RefusedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one store of members that were each restored on their own machine.
 *
 * <p>Such restores cannot agree on a cluster id and a revision. So only the first member founds a
 * group from the backup, and adds the others, which come with empty disks. It takes no request
 * until enough of them vote: if it is restored again while the others run, it never serves.
 */
public final class Gathering {

  private static final Logger LOG = LoggerFactory.getLogger(Gathering.class);

  private final RestoredMembers members;
  private final Path data;
  private List<Integer> reported = List.of();
  private boolean isOver;

  private Gathering(RestoredMembers members, Path data) {
    this.members = members;
    this.data = data;
  }

  /** Empty unless the node's directory is fresh from a restore. */
  public static Optional<Gathering> of(NodeConfig node) {
    Optional<RestoredMembers> found = RestoredMembers.in(node.data());
    found
        .filter(members -> !members.isAlone())
        .filter(members -> members.self() != node.id() || node.autoCreate())
        .ifPresent(members -> {
          throw BadFile.whole(
              node.data().toString(),
              "it was restored as one of the members " + members.all(),
              "start it with --name and --listen-peer-urls");
        });
    return found.map(members -> new Gathering(members, node.data()));
  }

  private boolean addsOthers() {
    return members.self() == FIRST && !members.isAlone();
  }

  /** To be called before the member serves anything. */
  public void start(Backend backend) {
    if (addsOthers()) {
      backend.setWaiting(true);
      ids().forEach(id -> add(backend, id));
    }
    backend.group().onChange(status -> onStatus(backend, status));
  }

  private IntStream ids() {
    return IntStream.rangeClosed(FIRST, members.all().size());
  }

  /** After a deadline the group goes on waiting for the node, so only a refusal matters. */
  private void add(Backend backend, int id) {
    var _ =
        backend
            .group()
            .add(id, members.member(id).address().toString())
            .whenComplete((_, failure) -> {
              if (failure instanceof RefusedException refusal
                  && refusal.reason() == RefusedException.Reason.INVALID_CHANGE) {
                backend.failure().complete(refusal.getMessage());
              }
            });
  }

  private synchronized void onStatus(Backend backend, GroupStatus status) {
    if (isOver || status.voters().isEmpty()) {
      return;
    }
    if (addsOthers() && !hasGathered(status)) {
      reportMissing(status);
      return;
    }
    isOver = true;
    try {
      RestoredMembers.file(data).delete();
      backend.setWaiting(false);
    } catch (BadFile e) {
      backend.failure().complete(e.getMessage());
    }
  }

  private boolean hasGathered(GroupStatus status) {
    return status.voters().size() >= votersNeeded(members.all().size())
        && ids().allMatch(id -> status.voters().contains(id) || status.learners().contains(id));
  }

  /**
   * The first member and a majority of the others, so that two restores of the first member cannot
   * both gather. Of three members two are enough, since one that is left behind has no quorum.
   */
  static int votersNeeded(int members) {
    return members <= 3 ? Math.min(members, 2) : (members - 1) / 2 + 2;
  }

  private void reportMissing(GroupStatus status) {
    List<Integer> missing = ids().filter(id -> !status.voters().contains(id)).boxed().toList();
    if (!missing.isEmpty() && !missing.equals(reported)) {
      reported = missing;
      LOG.warn(
          "the restored store serves once {} of its members have joined; waiting for {}",
          votersNeeded(members.all().size()),
          missing.stream().map(members::member).toList());
    }
  }
}
