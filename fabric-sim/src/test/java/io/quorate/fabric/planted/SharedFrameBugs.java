package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs in how messages share a frame. */
final class SharedFrameBugs {

  private static final String COALESCER = "fabric/switchcontrol/Coalescer";

  static final List<PlantedBug> ALL =
      List.of(
          named("shared-frame-beyond-the-mtu", "A message joins a frame in which it does not fit.")
              .in(COALESCER, "length > header + mtuBytes ||", "lengths[index] > mtuBytes ||")
              .in(
                  COALESCER,
                  "copyOf(frames[index], header + mtuBytes)",
                  "copyOf(frames[index], length)"),
          named(
                  "shared-frame-overlaps",
                  "A message that joins a frame overwrites the end of the one before.")
              .in(
                  COALESCER,
                  "frames[index], lengths[index], frame.length",
                  "frames[index], lengths[index] - header, frame.length"));

  private SharedFrameBugs() {}
}
