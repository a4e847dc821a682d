package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of reads that take no slot, of leases, and of sessions that are forgotten. */
final class ReadBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named("read-without-a-round", "A leader answers reads without asking whether it leads.")
              .in(
                  "paxos/replica/ReadIndex",
                  "return read.after() == NO_ROUND || read.after()",
                  "return true || read.after()"),
          named(
                  "read-joins-an-earlier-round",
                  "A read takes a round for its own that was begun before it came.")
              .in(
                  "paxos/replica/ReadIndex",
                  "NO_ROUND : leader.rounds().begun();",
                  "NO_ROUND : leader.rounds().begun() - 1;"),
          named(
                  "read-of-what-is-not-delivered",
                  "A leader answers reads before it has delivered what was chosen when they came.")
              .in(
                  "paxos/replica/ReadIndex",
                  "if (learner.nextSlot() < read.index()) { return false; }",
                  ""),
          named(
                  "lease-never-ends",
                  "A leader relies on a lease for as long as it leads, once it has had one.")
              .in(
                  "paxos/consensus/Rounds",
                  "return oldest != NONE && tick - (oldest >>> COUNT_BITS) <= ticks;",
                  "return oldest != NONE;"),
          named(
                  "lease-without-drift-bound",
                  "A leader relies on a lease for as many ticks of its clock as its followers"
                      + " count.")
              .in(
                  "paxos/Lease",
                  "return (int) ((ticks - 1) * (MILLION - driftPpm) / (MILLION + driftPpm)) - 1;",
                  "return ticks;"),
          named("pledge-not-kept", "A follower helps others although its lease is not over.")
              .in(
                  "paxos/consensus/LeaseGrant",
                  "return ticksLeft > 0 && (to == null || to.node() != node);",
                  "return false;"),
          named(
                  "pledge-moved-to-another-leader",
                  "A follower that hears of a new leader owes nothing to the former any more.")
              .in("paxos/consensus/LeaseGrant", "if (bindsAgainst(to.node())) {", "if (false) {"),
          named(
                  "lease-counted-from-the-answer",
                  "A leader counts its lease from when it is answered, not from when it asked.")
              .in(
                  "paxos/consensus/Rounds",
                  "granted[member] = Math.max(granted[member], round);",
                  "granted[member] = tick << COUNT_BITS | LAST_OF_TICK;")
              .in(
                  "paxos/consensus/Rounds",
                  "return granted[member] == echoed[member];",
                  "return granted[member] >= echoed[member];"),
          named(
                  "hand-over-frees-any-lease",
                  "A ballot that is handed over ends a pledge to whomever.")
              .in("paxos/consensus/LeaseGrant", "if (handedOver.equals(ballot)) {", "if (true) {"),
          named(
                  "answer-to-an-earlier-self-counted",
                  "A leader that has started again takes an answer to its earlier self for its own.")
              .in(
                  "paxos/consensus/Heartbeats",
                  "if (ack.known().of(members.self()) == incarnations.get().of(members.self())) {",
                  "if (true) {"));

  private ReadBugs() {}
}
