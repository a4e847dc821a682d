package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs in feeding service hosts, bringing them back, and choosing among their replies. */
final class HostBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "first-reply-wins",
                  "The client gets the first reply, whatever the other hosts say.")
              .in(
                  "fabric/hosts/ReplyVotes",
                  "return leading != null && 2 * leading.hosts.cardinality() > electorate.size(poll, round);",
                  "return leading != null;"),
          named("silent-host-waited-for", "A host counts however long it is silent.")
              .in("fabric/hosts/ReplyVotes", "electorate.timedOut(poll.request);", ""),
          named(
                  "host-goes-on-after-a-gap",
                  "A switch that went on with a snapshot logs what comes next.")
              .in(
                  "fabric/hosts/OrderedPackets",
                  "if (!value.position().equals(log.next()) || !recent.canDecide()) {",
                  "if (!recent.canDecide()) {"),
          named(
                  "restarted-server-goes-on",
                  "A server that has restarted empty is taken for the one before it.")
              .in(
                  "fabric/hosts/HostSupervisor",
                  "if (phase == Phase.FED && !isSame) {",
                  "if (false) {"),
          named(
                  "all-unanswered-sent-again",
                  "After a loss, a host is sent again even the requests that it has read.")
              .in(
                  "fabric/hosts/HostFeed",
                  "if (count != read() || !held.isEmpty()) {",
                  "if (false) {"),
          named(
                  "saved-state-not-loaded",
                  "An empty server goes on where a state was saved, without that state.")
              .in("fabric/hosts/HostSupervisor", "if (origin.offset() == 0) {", "if (true) {"),
          named(
                  "reply-matched-by-count",
                  "A reply is taken for that of the oldest unanswered request, of whichever client.")
              .in(
                  "fabric/hosts/ReplyMatcher",
                  "if (second.request.socket() != socket) {",
                  "if (first != null) {"),
          named(
                  "pieces-joined-as-ordered",
                  "The pieces of a long request are joined without sorting them.")
              .in(
                  "fabric/hosts/RequestPiece",
                  ".sorted(Comparator.comparingInt(RequestPiece::index))",
                  ""),
          named(
                  "long-reply-passed-on-unfinished",
                  "A long reply counts when its last part has come, whether or not the others have.")
              .in(
                  "fabric/hosts/Poll",
                  "partial.known().nextClearBit(0) < vote.length()",
                  "partial.known().length() < vote.length()"),
          named("retry-runs-again", "A switch that restarts forgets the ids of recent requests.")
              .in(
                  "fabric/hosts/RecentRequests",
                  "remember(offset, entry); return true;",
                  "return true;"),
          named(
                  "slow-look-always-stale",
                  "A look is too old after a fixed time, however long looks take.")
              .in(
                  "fabric/hosts/HostSupervisor",
                  "2 * (LOOK_NS + Math.min(tookNs, lookTookNs))",
                  "2 * LOOK_NS"));

  private HostBugs() {}
}
