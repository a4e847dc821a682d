package io.quorate.fabric.planted;

import java.util.List;
import java.util.stream.Stream;

/**
 * All planted bugs.
 *
 * <p>No campaign finds {@code answer-to-an-earlier-self-counted} (a restarted leader counts an ACK
 * meant for its previous incarnation), because it cannot do harm. An ACK counts only in the
 * leader's current ballot, and no two incarnations of a member lead in the same ballot:
 *
 * <ul>
 *   <li>A leader's ballot was promised by a phase-1 quorum that includes the leader. The first
 *       ballot needs no promises, and belongs to the first leader's first incarnation.
 *   <li>A recovering member hears from a member of that quorum (see {@code Recovery}), and adopts
 *       the highest promise.
 *   <li>Its next candidacy is in a higher round than any that it has promised.
 * </ul>
 *
 * <p>In a durable group the patch changes nothing, because a candidate stores its promise first and
 * ACKs carry no incarnations. The check in {@code Heartbeats.onAck} is free, so it stays, and so
 * does the patch.
 */
final class Catalogue {

  /** Whether they are found or not. */
  static final List<PlantedBug> PLANTED =
      Stream.of(
              AcceptorBugs.ALL,
              LearnerBugs.ALL,
              MemoryBugs.ALL,
              SwitchBugs.ALL,
              HostBugs.ALL,
              VoteBugs.ALL,
              ReadBugs.ALL,
              SessionBugs.ALL,
              LeadBugs.ALL,
              StoreBugs.ALL,
              ChangeBugs.ALL,
              MemoryLossBugs.ALL,
              DiskBugs.ALL,
              TellingBugs.ALL,
              ShortcutBugs.ALL,
              FastPathBugs.ALL,
              SharedFrameBugs.ALL,
              StreamBugs.ALL,
              LastingBugs.ALL)
          .flatMap(List::stream)
          .toList();

  /** Those that can do no harm, by the argument above. */
  static final List<String> HARMLESS = List.of("answer-to-an-earlier-self-counted");

  /** Those that every campaign must find. */
  static final List<PlantedBug> ALL =
      PLANTED.stream().filter(bug -> !HARMLESS.contains(bug.name())).toList();

  private Catalogue() {}
}
