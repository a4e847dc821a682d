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
                  "hosts/votes/ReplyVotes",
                  "each.hosts.cardinality() >= site.quorumOf(poll.viewSize)",
                  "true"),
          named(
                  "host-goes-on-after-a-gap",
                  "A switch that went on with a snapshot logs what comes next.")
              .in(
                  "hosts/log/OrderedPackets",
                  "if (!value.position().equals(log.next()) || !recent.canDecide()) {",
                  "if (!recent.canDecide()) {"),
          named(
                  "restarted-server-goes-on",
                  "A server that has restarted empty is taken for the one before it.")
              .in("hosts/supervision/HostSupervisor", "if (!isSame) {", "if (false) {"),
          named(
                  "reply-of-a-new-server-votes",
                  "A reply votes before its switch has seen that the server is still the same.")
              .in(
                  "hosts/packetfeed/PacketFeed",
                  "&& site.setup.keeper().stillRuns(host, registers.get(SOCKET))",
                  ""),
          named(
                  "all-unanswered-sent-again",
                  "After a loss, a host is sent again even the requests that it has read.")
              .in(
                  "hosts/packetfeed/UnreadRequests",
                  "if (count != registers.get(READ_NUMBER) || isAnyAnswered) {",
                  "if (false) {"),
          named(
                  "saved-state-not-loaded",
                  "An empty server goes on where a state was saved, without that state.")
              .in("hosts/supervision/Replacement", "if (origin.offset() == 0) {", "if (true) {"),
          named(
                  "reply-matched-by-count",
                  "A reply is taken for that of the latest request, of whichever client.")
              .in(
                  "hosts/packetfeed/ReplyMatcher",
                  "named != null && isNamed ? oldestCopy(client, named) : oldestOpen(client)",
                  "recent.getLast()"),
          named("proof-never-fails", "A host that is fed again counts whatever it has answered.")
              .in(
                  "hosts/feed/Demands",
                  "return !isWaived && !site.mayDiffer(request);",
                  "return false;"),
          named(
                  "unsure-reply-not-proved",
                  "A replay need not give a reply that may belong to another request.")
              .in(
                  "hosts/packetfeed/Proof",
                  "boolean isChecked = demands.checks(reply.sent.request);",
                  "boolean isChecked = demands.checks(reply.sent.request) && reply.digest.isBinding();"),
          named(
                  "kept-socket-taken-for-empty",
                  "A new server counts as empty, whatever it has found in its socket.")
              .in(
                  "hosts/supervision/Replacement",
                  "boolean isUnread = look.received() == seen.received() && !look.hasQueue();",
                  "boolean isUnread = true;"),
          named(
                  "fed-again-at-once",
                  "A host that is fed again gets as many requests as it can hold.")
              .in("hosts/packetfeed/Proof", "sent.isAwaited = true;", "sent.isAwaited = false;"),
          named("restarts-without-end", "A host is restarted however often it has disagreed.")
              .in(
                  "hosts/supervision/FailedTries",
                  "return counts && count >= TRIES;",
                  "return false;"),
          named(
                  "silence-waited-out",
                  "A request without a reply holds up all later ones for half a minute.")
              .in(
                  "hosts/packetfeed/ReplyMatcher",
                  "(silences >= SILENCES ? LINGER_NS : site.patienceNs / 2)",
                  "10 * site.lateNs"),
          named(
                  "pieces-joined-as-ordered",
                  "The pieces of a long request are joined without sorting them.")
              .in(
                  "hosts/log/RequestPiece",
                  ".sorted(Comparator.comparingInt(RequestPiece::index))",
                  ""),
          named(
                  "joined-under-one-sender",
                  "All datagrams of a joined entry seem to come from its first client.")
              .in(
                  "hosts/step/Step",
                  "part.client(), part.clientPort(), toPort",
                  "client, clientPort, toPort"),
          named(
                  "long-reply-passed-on-unfinished",
                  "A long reply counts when its last part has come, whether or not the others have.")
              .in(
                  "hosts/votes/Poll",
                  "partial.known().nextClearBit(0) < vote.length()",
                  "partial.known().length() < vote.length()"),
          named("retry-runs-again", "A switch that restarts forgets the ids of recent requests.")
              .in(
                  "hosts/log/RecentRequests",
                  "remember(offset, entry); return true;",
                  "return true;"),
          named(
                  "slow-look-always-stale",
                  "A look is too old after a fixed time, however long looks take.")
              .in(
                  "hosts/supervision/LookTimes",
                  "2 * (LOOK_NS + Math.min(tookNs, lookTookNs))",
                  "2 * LOOK_NS"),
          named(
                  "log-time-runs-back",
                  "A step has the time of its edge, even if that is behind the log's.")
              .in("hosts/log/RecentRequests", "Math.max(before.timeNs(), timeNs)", "timeNs"),
          named(
                  "started-at-the-present-time",
                  "A server that is fed again starts at the log's latest time.")
              .in("hosts/stepfeed/StepStart", "log.clockAt(offset)", "log.clock()"),
          named("timer-forgotten", "A switch keeps the timer that a server had at its start.")
              .in("hosts/stepfeed/StepFeed", "registers.set(TIMER, report.timerNs());", ""));

  private HostBugs() {}
}
