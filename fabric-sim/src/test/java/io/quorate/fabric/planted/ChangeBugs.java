package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of groups that change while they run. */
final class ChangeBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "change-in-force-too-soon",
                  "A configuration governs from the slot after the one that it was chosen in.")
              .in(
                  "paxos/state/Epochs",
                  "Epoch begun = epoch(slot + windowSlots + 1, next);",
                  "Epoch begun = epoch(slot + 1, next);"),
          named(
                  "change-in-force-a-slot-too-soon",
                  "A configuration governs from a window above its slot on, as former members need"
                      + " not have heard of it.")
              .in(
                  "paxos/state/Epochs",
                  "Epoch begun = epoch(slot + windowSlots + 1, next);",
                  "Epoch begun = epoch(slot + windowSlots, next);"),
          named(
                  "change-without-phase-1",
                  "A leader proposes under a new configuration without asking its acceptors.")
              .in(
                  "paxos/membership/Transition",
                  "return configurations.endOf(leading.version());",
                  "return Long.MAX_VALUE;"),
          named(
                  "range-a-slot-too-long",
                  "The range that ends a configuration fills the next one's first slot too.")
              .in(
                  "paxos/membership/Transition",
                  "Value.noop(configurations.newest().fromSlot() - slot)",
                  "Value.noop(configurations.newest().fromSlot() - slot + 1)"),
          named(
                  "proposal-inside-a-range",
                  "A leader takes its own range for one slot, and goes on to propose inside it.")
              .in("paxos/consensus/Leader", "nextSlot += value.slots();", "nextSlot++;")
              .in("paxos/consensus/Proposer", "leader.proposesRange(slot, value);", ""),
          named(
                  "votes-of-strangers-counted",
                  "A learner counts the votes of members that are no acceptors in the slot.")
              .in(
                  "paxos/consensus/Learner",
                  "quorums.isAcceptor(member) ? decisions.count(",
                  "true ? decisions.count(")
              .in(
                  "paxos/consensus/Phase2",
                  "if (configurations.at(slot).isAcceptor(members.selfIndex())) {",
                  "{"),
          named(
                  "snapshot-without-configurations",
                  "Whoever goes on with a snapshot does not take its configurations.")
              .in("paxos/state/Epochs", "epochs = others.epochs; newest = others.newest;", ""));

  private ChangeBugs() {}
}
