package io.quorate.fabric.planted;

import java.util.List;
import java.util.stream.Stream;

/** All planted bugs. */
final class Catalogue {

  /** Whether they are found or not. */
  static final List<PlantedBug> PLANTED =
      Stream.of(
              AcceptorBugs.ALL,
              LearnerBugs.ALL,
              MemoryBugs.ALL,
              SwitchBugs.ALL,
              HostBugs.ALL,
              ReadBugs.ALL,
              SessionBugs.ALL,
              LeadBugs.ALL,
              StoreBugs.ALL,
              ChangeBugs.ALL,
              MemoryLossBugs.ALL,
              DiskBugs.ALL,
              TellingBugs.ALL,
              ShortcutBugs.ALL)
          .flatMap(List::stream)
          .toList();

  /** Those that can do no harm: {@code docs/planted-bugs.md} has the argument. */
  static final List<String> HARMLESS = List.of("answer-to-an-earlier-self-counted");

  /** Those that every campaign must find. */
  static final List<PlantedBug> ALL =
      PLANTED.stream().filter(bug -> !HARMLESS.contains(bug.name())).toList();

  private Catalogue() {}
}
