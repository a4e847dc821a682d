package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of members that have lost their disk, or have one that is not theirs. */
final class DiskBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named("empty-disk-taken-for-new", "A member with an empty disk takes part at once.")
              .in("paxos/replica/EventRouter", "Records.haveBegun(recovered.records())", "true"),
          named(
                  "robbed-member-votes",
                  "A member that has lost what it had promised votes when it has caught up.")
              .in(
                  "paxos/restart/EmptyStore",
                  "return (isRemembered() || !isFounder(member.members().self())) && member.activeMembers().mayLead();",
                  "return false;"),
          named(
                  "older-copy-not-recognised",
                  "Nobody minds that a member has less on its disk than it had.")
              .in("paxos/restart/StoreCheck", "if (heard.exceeds(describe())) {", "if (false) {")
              .in("paxos/restart/StoreCheck", "if (history.provesRollback(join)) {", "if (false) {")
              .in("paxos/restart/Rejoin", "learner.nextSlot() >= settledBelow &&", ""),
          named(
                  "restart-trusts-its-store",
                  "A member that restarts takes part in elections before it has merged the state of the others.")
              .in(
                  "paxos/restart/Rejoin",
                  "peer.hasAnswered() && merge(peer, out)",
                  "peer.hasAnswered()"),
          named(
                  "replay-after-a-lost-disk-unreported",
                  "A member that lost its disk and crashes while catching up skips the stored slots that its hosts already have.")
              .in(
                  "fabric/switchprogram/DeliveryProgress",
                  "if (!reported.isPast(before) && !isForeign()) {",
                  "if (!served().isPast(before) && !isForeign()) {"),
          named(
                  "hosts-served-again-after-a-lost-disk",
                  "A member that lost its disk sends its service hosts the packets that it fetches again.")
              .in(
                  "hosts/log/OrderedPackets",
                  "if (position.isBefore(log.next()) || follow(entry)) {",
                  "if (position.isBefore(log.next()) ? add(recent.decide(entry, output::count)) : follow(entry)) {"));

  private DiskBugs() {}
}
