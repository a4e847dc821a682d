package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs in the fast path's program, in what the process tells it, and in the gate between them. */
final class FastPathBugs {

  private static final String FAST_PATH = "fabric/fastpath/FastPath";

  static final List<PlantedBug> ALL =
      List.of(
          named("fast-path-takes-a-retry", "The program gives a request that is done another slot.")
              .in(FAST_PATH, "routine.nextSequence(value.session())", "value.sequence()"),
          named("fast-path-open-in-an-election", "A PREPARE or the like leaves the gate open.")
              .in(
                  FAST_PATH,
                  "switchProgram > Programs.ON_CONTROL",
                  "switchProgram >= Programs.ON_CONTROL"),
          named("fast-path-journal-left", "The replica goes on although the journal is not empty.")
              .in(FAST_PATH, "takeGate(); catchUp();", "takeGate();"),
          named("fast-path-beyond-the-window", "The program's last slot is one too high.")
              .in(
                  "paxos/consensus/Window",
                  "return forgettableBelow() + slots;",
                  "return forgettableBelow() + slots + 1;"),
          named("fast-path-run-not-awaited", "The replica goes on while a run is inside the gate.")
              .in(
                  FAST_PATH,
                  "program.awaitRun();",
                  "program.moveGate(LoadedProgram.BUSY, LoadedProgram.OPEN);"),
          named("fast-path-keeps-evicted-sessions", "The program knows sessions that are evicted.")
              .in(FAST_PATH, "evictions != routine.evictions()", "false"),
          named(
                  "fast-path-open-after-the-hold",
                  "When no vote has come in time, the process sends the copies but leaves the gate open.")
              .in(
                  FAST_PATH,
                  "holds.spun(held.isEmpty());",
                  "holds.spun(held.isEmpty()); held.forEach(driver::send); held.clear(); return sleepNsMax;"),
          named(
                  "fast-path-votes-for-any-slot",
                  "`phase2.c` takes an ACCEPT for another slot for the next one.")
              .in(
                  Mutant.PROGRAM,
                  "be64(in->slot) == (s->leads ? 0 : s->slot)",
                  "(!s->leads || in->slot == 0)"));

  private FastPathBugs() {}
}
