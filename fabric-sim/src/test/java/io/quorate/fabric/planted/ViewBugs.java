package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** A bug for each rule of views. Only a host that differs from the others shows them. */
final class ViewBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "overdue-reply-needs-no-majority",
                  "After a reply timeout, the client gets the reply of a host that has answered.")
              .in(
                  "fabric/hosts/votes/ReplyVotes",
                  "each.hosts.cardinality() >= site.quorumOf(poll.viewSize)",
                  "each.hosts.cardinality() >= site.quorumOf(poll.viewSize) || isOverdue(poll)"),
          named("host-outside-the-view-votes", "Every host votes in the view of one host.")
              .in(
                  "fabric/hosts/log/Views",
                  "(view.isAll() || view.host() == host)",
                  "!view.isSeal()"),
          named(
                  "vote-sent-before-its-digest",
                  "A reply votes at once, but its digest is stored only after the next look.")
              .in(
                  "fabric/hosts/views/Seat",
                  "digests.put(number, host, before.merged(digest));",
                  "digests.put(number, host, digest.isDraft() ? before : before.merged(digest));"),
          named("vote-in-a-sealed-view", "A slow host still votes in a view that is sealed.")
              .in("fabric/hosts/log/Views", "view.since() > sealedAt && (", "("),
          named(
                  "done-before-the-seal",
                  "A member says that its host votes no more, although it has seen no seal.")
              .in(
                  "fabric/hosts/views/Seat",
                  "Math.max(done, views.sealedBelow()),",
                  "Long.MAX_VALUE,"),
          named(
                  "alone-without-an-audit",
                  "A running server votes alone before its audit has passed.")
              .in(
                  "fabric/hosts/views/ViewChanges",
                  "each.audit.hasPassed(view.since()) && each.isClean()",
                  "each.isClean()")
              .in(
                  "fabric/hosts/views/Seat",
                  "|| audit.hasPassed(Math.max(view.from(), registers.get(COUNTS_FROM)))",
                  "|| true"),
          named(
                  "silent-member-has-no-digest",
                  "A host whose member does not answer is taken not to have voted.")
              .in(
                  "fabric/hosts/views/DigestFetch",
                  "(report != null && report.done() > offset)",
                  "report == null || report.done() > offset"),
          named(
                  "return-without-agreement",
                  "A server votes again, whatever the host that voted alone has answered.")
              .in(
                  "fabric/hosts/views/Seat",
                  "return audit.hasPassed(views.endOfAlone(offset));",
                  "return true;"),
          named(
                  "lost-reply-keeps-its-vote",
                  "A server votes again, although it cannot show its reply to what one host answered alone.")
              .in("fabric/hosts/views/Audit", "&& !doHalfShow(chosen)", "&& false"));

  private ViewBugs() {}
}
