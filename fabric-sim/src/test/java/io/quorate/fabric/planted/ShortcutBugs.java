package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs in the rules that spare a commit frames and syncs. */
final class ShortcutBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "durable-accept-taken-for-a-vote",
                  "A durable leader's ACCEPT counts as its vote, which is not stored yet.")
              .in("paxos/consensus/LeanVotes", "return isVolatile;", "return true;"),
          named(
                  "lean-accept-taken-for-a-quorum",
                  "A member takes a lean ACCEPT for chosen, however large the quorum is.")
              .in(
                  "paxos/consensus/Phase2",
                  "learner.learn(members.indexOf(sender), ballot, slot);",
                  "choose(slot, accept.value());"),
          named(
                  "reply-overtakes-the-own-vote",
                  "A member delivers and answers before its own vote, which it has counted, is stored.")
              .in(
                  "fabric/switchprogram/Journal",
                  "if (held.isEmpty() && barrier <= durable) {",
                  "if ((held.isEmpty() && barrier <= durable) || (!isReconfiguring && held.stream().noneMatch(each -> !overtakesDeliveries(each.effect())) && (effect instanceof Effect.Deliver || effect instanceof Effect.Answer))) {"),
          named(
                  "progress-overtakes-its-record",
                  "A member acknowledges deliveries that it has not stored.")
              .in(
                  "fabric/switchprogram/Journal",
                  "case Effect.Send send -> isPhase2(send.message());",
                  "case Effect.Send send -> true;"));

  private ShortcutBugs() {}
}
