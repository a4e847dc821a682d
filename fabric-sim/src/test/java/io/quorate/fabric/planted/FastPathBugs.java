package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs in the fast path's program, in what the process tells it, and in the gate between them. */
final class FastPathBugs {

  private static final String FAST_PATH = "fabric/fastpath/FastPath";

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "program-delivers-on-one-vote",
                  "The program takes a slot for chosen before its quorum.")
              .in(Mutant.PROGRAM, "slot->votes < s->quorum", "slot->votes < s->quorum - 1"),
          named(
                  "program-votes-in-any-ballot",
                  "The program votes without a look at the ballot or its owner.")
              .in(
                  Mutant.PROGRAM,
                  "!has_ballot(in, &s->accept) || in->sender != s->accept.sender",
                  "0"),
          named("program-ignores-checksums", "The program takes a damaged message.")
              .in(Mutant.PROGRAM, "&& in->crc == checksum(carrier, in)", "&& carrier"),
          named(
                  "program-stamps-a-copy",
                  "The program orders a packet that the network has doubled.")
              .in(Mutant.PROGRAM, "skipped >= client->unseen", "client->unseen == 0"),
          named("program-counts-any-reply", "The program counts different replies as equal.")
              .in(
                  Mutant.PROGRAM,
                  "poll->offset != offset || poll->bytes != bytes || !are_equal(carrier, PLACE(poll->reply), PLACE(vote) + before, bytes)",
                  "poll->offset != offset"),
          named(
                  "program-answers-twice",
                  "The program answers again for each vote beyond the majority.")
              .in(Mutant.PROGRAM, "poll->votes < s->majority;", "1;"),
          named(
                  "program-trusts-a-new-server",
                  "The program does not notice that another socket answers.")
              .in(Mutant.PROGRAM, "__sync_fetch_and_add(&h->changes, 1);", ""),
          named(
                  "program-fills-the-socket",
                  "The program's window ignores that a request has another frame's buffer.")
              .in(
                  "fabric/fastpath/LentHost",
                  "loan.window(Bytecode.FRAME_BYTES_MAX)",
                  "loan.window(64)"),
          named(
                  "program-outruns-the-disk",
                  "The program feeds requests for which the log has no room set aside.")
              .in("fabric/fastpath/HostTerms", "? log.reserve() : 0", "? Long.MAX_VALUE : 0"),
          named("fast-path-journal-left", "The process goes on although the journal is not empty.")
              .in(FAST_PATH, "seize(LoadedProgram.HELD); catchUp();", "seize(LoadedProgram.HELD);"),
          named(
                  "fast-path-forgets-its-hosts",
                  "A new process ignores what the program has sent for the last.")
              .in(
                  FAST_PATH,
                  "side != null && Registers.isProgramAhead(parts.registers())",
                  "false"),
          named("fast-path-beyond-the-window", "The program's last slot is one too high.")
              .in(
                  "paxos/consensus/Window",
                  "return forgettableBelow() + slots;",
                  "return forgettableBelow() + slots + 1;"));

  private FastPathBugs() {}
}
