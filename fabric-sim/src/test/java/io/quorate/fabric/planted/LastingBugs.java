package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs that show only in power cuts, with images, with fatal requests, or in maintenance. */
final class LastingBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named(
                  "journal-trimmed-before-the-packet-log-is-synced",
                  "A checkpoint deletes deliveries that a power cut can still take from the packet log.")
              .in(
                  "hosts/log/OrderedPackets",
                  "securing.forEach(sync::then);",
                  "securing.forEach(Runnable::run);"),
          named(
                  "reply-repeated-after-a-power-cut",
                  "An edge trusts a register that a power cut has set back.")
              .in(
                  "hosts/votes/AnsweredMark",
                  "if (sources == null || client == null) {",
                  "if (true) {"),
          named(
                  "only-the-newest-image-kept",
                  "The log is trimmed up to an image that may be damaged.")
              .in(
                  "hosts/states/SavedStates",
                  "State second = trusted.lower(newest());",
                  "State second = newest(); trusted.headSet(second).clear();"),
          named(
                  "image-taken-with-steps-under-way",
                  "A server is saved before it has finished the steps that it was sent.")
              .in(
                  "hosts/supervision/HostSaves",
                  "stage == Stage.DRAINING && feed.isIdle() &&",
                  "stage == Stage.DRAINING &&"),
          named(
                  "images-taken-out-of-turn",
                  "A member pauses its host for an image without asking the others.")
              .in("hosts/supervision/HostSaves", "&& shelf.turns().tryToBegin(needs)", ""),
          named(
                  "answered-request-skipped",
                  "A request is skipped because most hosts fail at it, although one has answered it.")
              .in(
                  "hosts/supervision/FatalSteps",
                  "fatal != null && stanceOfAll(fatal.number()) == Stance.CONSENTS",
                  "fatal != null && reports.candidate(_ -> false) == fatal.number()"),
          named(
                  "last-files-deleted-before-the-replay",
                  "A server's last files go as soon as a new server is fed.")
              .in("hosts/supervision/HostSupervisor", "&& feed.hasCaughtUp()", ""),
          named(
                  "request-taken-during-a-restart",
                  "The log takes requests after the point of the files from which all servers restart.")
              .in("hosts/log/RecentRequests", "isTick || log.restart() == null", "true"),
          named(
                  "failed-sync-forgotten",
                  "A new process trusts bytes of the packet log that a failed sync has left in the cache.")
              .in("hosts/log/PacketLog", "files.rewrite(name(start))", "{}"));

  private LastingBugs() {}
}
