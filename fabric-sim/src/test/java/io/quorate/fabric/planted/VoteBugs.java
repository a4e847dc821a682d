package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** A bug for each rule of the vote. Only a host that differs from the others shows them. */
final class VoteBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "overdue-reply-needs-no-majority",
                  "After a reply timeout, the client gets the reply of a host that has answered.")
              .in(
                  "hosts/votes/ReplyVotes",
                  "each.hosts.cardinality() >= site.quorumOf(poll.viewSize)",
                  "each.hosts.cardinality() >= site.quorumOf(poll.viewSize) || isOverdue(poll)"),
          named(
                  "unchecked-state-copied",
                  "A server that cannot show the majority's reply is saved like any other.")
              .in(
                  "hosts/audit/Audit",
                  "if (site.isUnchecked) { return 0;",
                  "if (true) { return 0;"));

  private VoteBugs() {}
}
