package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of learners: counting votes, finding values, delivering, executing. */
final class LearnerBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named("votes-counted-twice", "A learner counts a repeated vote of a member again.")
              .in(
                  "paxos/consensus/Decisions",
                  "voters[first + member / Long.SIZE] |= 1L << (member % Long.SIZE);",
                  "voters[first] = voters[first] << 1 | 1;"),
          named("quorum-of-votes-one-too-small", "A learner takes one vote fewer than a quorum.")
              .in(
                  "paxos/consensus/Learner",
                  "return decisions.voters(slot) >= configurations.at(slot).phase2();",
                  "return decisions.voters(slot) >= configurations.at(slot).phase2() - 1;"),
          named(
                  "votes-of-two-ballots-added-up",
                  "A learner adds the votes of a higher ballot to those of a lower one.")
              .in(
                  "paxos/consensus/Decisions",
                  "ballots[place] = ballot; clearVoters(place);",
                  "ballots[place] = ballot;"),
          named(
                  "votes-of-lower-ballots-added",
                  "A learner counts the votes of a lower ballot with those of a higher one.")
              .in(
                  "paxos/consensus/Decisions",
                  "if (ballot < ballots[place]) { return votersAt(place); }",
                  ""),
          named(
                  "value-of-a-lower-ballot-taken",
                  "A learner that knows a quorum delivers a value proposed in a lower ballot.")
              .in(
                  "paxos/consensus/Learner",
                  "&& hasQuorum(slot) && ballot >= decisions.ballot(slot)",
                  "&& hasQuorum(slot)"),
          named("gap-skipped", "A learner that lacks a slot goes on with the next that it has.")
              .in(
                  "paxos/consensus/Learner",
                  "Value value = decisions.chosen(nextSlot);",
                  """
                  while (decisions.chosen(nextSlot) == null && nextSlot + 1 < decisions.end()) {
                    nextSlot++;
                  }
                  Value value = decisions.chosen(nextSlot);
                  """),
          named(
                  "last-slot-never-asked-for",
                  "A learner that lost the last votes does not heed what the leader says is"
                      + " chosen.")
              .in(
                  "paxos/catchup/CatchUp",
                  "if (slot > chosenBelow) {",
                  "if (slot > chosenBelow && learner.isDecided(slot)) {"),
          named(
                  "batch-in-another-order",
                  "A member that does not lead executes a batch from its last value to its first.")
              .in(
                  "paxos/replica/Delivery",
                  "executeBatch(leader, slot, value.parts(), out);",
                  "executeBatch(leader, slot, leader == null ? value.parts().reversed() : value.parts(), out);"),
          named(
                  "batch-cut-short",
                  "A member that does not lead leaves the last value of a batch out.")
              .in(
                  "paxos/replica/Delivery",
                  "executeBatch(leader, slot, value.parts(), out);",
                  """
                  List<Value> parts = value.parts();
                  executeBatch(leader, slot, parts.subList(0, parts.size() - (leader == null ? 1 : 0)), out);
                  """),
          named(
                  "repeat-executed-again",
                  "Of a session's requests only the last is known for a repeat.")
              .in(
                  "paxos/machine/SessionWindow",
                  "if ((used >>> -ahead & 1) != 0) {",
                  "if (ahead == 0) {"));

  private LearnerBugs() {}
}
