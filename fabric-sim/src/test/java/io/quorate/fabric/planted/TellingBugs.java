package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of what members tell each other of what they have, and of what others make of it. */
final class TellingBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "heartbeat-tells-one-slot-more",
                  "A leader says that the slot is chosen that it will deliver next.")
              .in(
                  "paxos/consensus/Heartbeats",
                  "new Trust(leading.ballot(), learner.nextSlot(),",
                  "new Trust(leading.ballot(), learner.nextSlot() + 1,"),
          named("proposals-not-repeated", "A leader does not propose again what was lost.")
              .in("paxos/consensus/Retransmission", "if (--ticksLeft > 0) {", "if (true) {"),
          named(
                  "leader-followed-without-a-promise",
                  "A member follows a leader of a higher ballot and does not promise it.")
              .in("paxos/consensus/Phase2", "acceptor.promiseAndStore(ballot, out);", "")
              .in("paxos/consensus/Election", "acceptor.promiseAndStore(ballot, out);", ""),
          named(
                  "snapshot-raises-the-watermark",
                  "Whoever goes on with a snapshot says that all below it may be forgotten.")
              .in(
                  "paxos/catchup/CatchUp",
                  "delivery.skipTo(current.slot(), current.bytes(), out);",
                  "window.raise(current.slot());"
                      + " delivery.skipTo(current.slot(), current.bytes(), out);"),
          named(
                  "watermark-one-too-high-after-a-start",
                  "A member that starts again takes one slot more to be delivered by enough.")
              .in(
                  "paxos/consensus/Window",
                  "learner.nextSlot()) - slots);",
                  "learner.nextSlot()) - slots + 1);"),
          named(
                  "recovery-believes-the-first-page",
                  "A member without memory takes the first page of an answer for all of it.")
              .in("paxos/restart/RecoveryAnswer", "complete = page.last();", "complete = true;"),
          named(
                  "votes-counted-across-a-transition",
                  "Votes are counted as in the slot that is delivered next, whichever they are for.")
              .in(
                  "paxos/consensus/Learner",
                  "QuorumSystem quorums = configurations.at(slot);",
                  "QuorumSystem quorums = configurations.at(nextSlot);")
              .in(
                  "paxos/consensus/Learner",
                  "decisions.voters(slot) >= configurations.at(slot).phase2()",
                  "decisions.voters(slot) >= configurations.at(nextSlot).phase2()"));

  private TellingBugs() {}
}
