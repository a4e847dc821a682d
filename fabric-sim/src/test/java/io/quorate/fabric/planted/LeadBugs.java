package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of those who hand their leadership over, and of those who take it. */
final class LeadBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "handed-over-before-the-heir-has-all",
                  "A leader hands over when it has delivered all that it proposed, whoever else"
                      + " has.")
              .in(
                  "paxos/membership/HandOver",
                  "if (leading.followers().deliveredBelow(successor) >= leading.nextSlot() &&",
                  "if ("),
          named(
                  "handed-over-before-drained",
                  "A leader hands over while what it proposed is not chosen.")
              .in(
                  "paxos/membership/HandOver",
                  "} else if (learner.nextSlot() >= leading.nextSlot()) {",
                  "} else {")
              .in(
                  "paxos/membership/HandOver",
                  "if (leading.followers().deliveredBelow(successor) >= leading.nextSlot()",
                  "if (leading.followers().deliveredBelow(successor) >= learner.nextSlot()"),
          named(
                  "handed-back-too-soon",
                  "A server gives the lead back as soon as the switch is heard of.")
              .in(
                  "paxos/membership/PreferredLeader",
                  "return (long) succession.steadyTicks() << doublings;",
                  "return 1;"),
          named(
                  "lease-kept-after-a-hand-over",
                  "A leader that has handed over still answers reads from its lease.")
              .in("paxos/membership/HandOver", "leading.releaseLease();", ""));

  private LeadBugs() {}
}
