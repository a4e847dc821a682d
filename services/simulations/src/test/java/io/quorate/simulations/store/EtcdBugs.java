package io.quorate.simulations.store;

import static io.quorate.fabric.planted.PlantedBug.named;

import io.quorate.fabric.planted.PlantedBug;
import java.util.List;

/** Failures that etcd has had, as patches to our store. */
final class EtcdBugs {
  private static final String MACHINE = "store/machine/StoreMachine";
  private static final String STREAM = "store/watch/WatchStream";
  private static final String WATCHERS = "store/watch/Watchers";

  /**
   * A bug, and where it shows.
   *
   * @param place as {@link StoreTrial} names it
   * @param seed where the search begins; it showed the bug when it was chosen
   */
  record Case(PlantedBug bug, String place, long seed) {
    @Override
    public String toString() {
      return bug.name();
    }
  }

  static final List<Case> ALL =
      List.of(
          inNodes(
              3,
              named("answered-before-stored", "A member answers before its own vote is on disk.")
                  .in("node/engine/ReplicaDriver", "return vote.ticket();", "return 0;")),
          inSwitches(
              17,
              named(
                      "revision-from-the-keys",
                      "A restart takes the revision from the keys that exist.")
                  .in(
                      "store/keys/KeyspaceCodec",
                      "require(history.size() == changes);",
                      "revision = latest.stream().filter(each -> !each.isTombstone())"
                          + ".mapToLong(KeyVersion::revision).max().orElse(1);")),
          inNodes(
              0,
              named(
                      "leader-reads-alone",
                      "A member that believes it leads reads without a barrier.")
                  .in(
                      "store/service/Backend",
                      "if (mayBeOld)",
                      "if (mayBeOld || group.status().isLeader())")),
          inSwitches(
              5,
              named(
                      "compacted-read-ignored",
                      "A transaction that reads a compacted revision still writes.")
                  .in(
                      "store/machine/Transaction",
                      "RangeQuery.readable(before, request.getRevision());",
                      "if (keys != before && request.getRevision() > 0"
                          + " && request.getRevision() < before.compacted()) {"
                          + " return RangeResponse.getDefaultInstance(); }"
                          + " RangeQuery.readable(before, request.getRevision());")),
          inNodes(
              5,
              named("stream-starved", "A stream that was full is never resumed.")
                  .in(
                      "store/service/WatchSession",
                      "loop.schedule(this::resume,",
                      "loop.schedule(() -> {},")),
          inNodes(
              0,
              named(
                      "watch-goes-back",
                      "A watch resumed at a lagging member starts at its revision.")
                  .in(
                      "store/watch/Watch",
                      "revision + 1 : startRevision;",
                      "revision + 1 : Math.min(startRevision, revision + 1);")),
          inNodes(
              0,
              named("event-sent-twice", "A watch that is woken reads its last revision again.")
                  .in(WATCHERS, "Math.max(watch.next, from);", "Math.max(watch.next, from) - 1;")),
          inNodes(
              43,
              named("gap-after-a-snapshot", "Watches skip what a member's snapshot had compacted.")
                  .in(WATCHERS, "byKey.values().forEach(watches -> wake(watches, from));", "")
                  .in(WATCHERS, "byRange.values().forEach(watches -> wake(watches, from));", "")),
          inSwitches(
              7,
              named("compacted-delete-lost", "A delete at the compacted revision is not delivered.")
                  .in(
                      "store/watch/EventBatch",
                      "? selection.deletes() :",
                      "? selection.deletes() && revision > keys.compacted() :")),
          inNodes(
              3,
              named("progress-overtakes-events", "A progress request is answered at once.")
                  .in(STREAM, "isProgressAsked && behind.isEmpty()", "isProgressAsked")),
          inSwitches(
              0,
              named("progress-before-the-start", "A watch from the future is told of progress.")
                  .in(
                      STREAM,
                      "return watch.startRevision <= watchers.revision();",
                      "return true;")),
          inNodes(
              0,
              named(
                      "leader-renews-alone",
                      "A member that believes it leads renews without the log.")
                  .in(
                      "store/service/LeaseService",
                      "return propose(from, StoreCommand.newBuilder().setLeaseKeepAlive(lease));",
                      "return !backend.group().status().isLeader()"
                          + " ? propose(from, StoreCommand.newBuilder().setLeaseKeepAlive(lease))"
                          + " : CompletableFuture.completedFuture(Results.read(backend.machine()"
                          + ".query(StoreCommand.newBuilder().setLeaseTimeToLive("
                          + "LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()))"
                          + ".build().toByteArray()), LeaseResponse.getDefaultInstance()))"
                          + ".thenApply(got -> got.toBuilder().setTTL(got.getGrantedTTL()).build());")
                  .in(
                      "store/service/LeaseService",
                      "package io.quorate.store.service;",
                      "package io.quorate.store.service; import io.quorate.store.machine.Results;")),
          inNodes(
              0,
              named(
                      "time-of-an-earlier-term",
                      "A new leader also counts time from before its term.")
                  .in("node/commands/LeaderClock", "startNs = loop.nanoTime();", "")),
          inNodes(
              2,
              named(
                      "later-leaders-end-no-lease",
                      "Only the first leader lets time pass for leases.")
                  .in(
                      "store/service/Housekeeping",
                      "backend.group().status().isLeader()",
                      "backend.group().status().isLeader() && self.getID() == 1")),
          inSwitches(
              0,
              named("restart-renews-leases", "A restart gives every lease its full time again.")
                  .in(
                      MACHINE,
                      "image.leases().forEach(leases::put);",
                      "image.leases().forEach(each -> leases.put(new Lease(each.id(),"
                          + " each.ttlSeconds(), image.timeMs() + 1000 * each.ttlSeconds())));")),
          inNodes(
              4,
              named("snapshot-merged", "A snapshot is added to the leases that a member has.")
                  .in(MACHINE, "leases = new Leases(); image", "image")),
          inSwitches(
              0,
              named("count-within-the-limit", "A range counts only the keys within its limit.")
                  .in(
                      "store/machine/RangeQuery",
                      "setCount(count)",
                      "setCount(Math.min(count, limit))")));

  private EtcdBugs() {}

  private static Case inNodes(long seed, PlantedBug bug) {
    return new Case(bug, StoreTrial.NODES, seed);
  }

  private static Case inSwitches(long seed, PlantedBug bug) {
    return new Case(bug, StoreTrial.SWITCHES, seed);
  }
}
