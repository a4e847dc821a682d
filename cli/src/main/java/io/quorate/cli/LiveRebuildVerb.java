package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.operations.members.LiveRebuild;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.topology.LiveFabric;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "rebuild",
    header = "Forms a new group from the remaining members after a quorum is permanently lost.",
    description = {
      "Use it when so many members have lost their disks that the others cannot form a quorum."
          + " Shows what each member has and what would be lost, and changes nothing without"
          + " --accept-loss. If a quorum still has its disks, nothing is lost: the processes are"
          + " only restarted if there is no leader (docs/guarantees/recovery.md)."
    },
    footer = {
      "  sudo ./quorate live rebuild wan-three-kv",
      "  sudo ./quorate live rebuild wan-three-kv --accept-loss"
    })
final class LiveRebuildVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of a running fabric.")
  private String name = "";

  @Option(
      names = "--accept-loss",
      description = "Rebuild, permanently losing the writes that only the lost members had.")
  private boolean acceptLoss;

  LiveRebuildVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    LiveFabric live = LiveVerb.told(console, () -> LiveFabrics.open(name));
    if (!live.fabric().hasPaxos()) {
      throw BadFile.whole(
          name,
          "is a plain network, with no group to rebuild",
          "live reload restarts its controller");
    }
    LiveRebuild seen = LiveVerb.told(console, () -> LiveRebuild.look(live));
    console.out().print("%s%n".formatted(live.fabric().name()));
    seen.describe().forEach(line -> console.out().print("  %s%n".formatted(line)));
    if (acceptLoss) {
      LiveFabrics.requireSameVariables(live.runDirectory(), live.fabric());
      LiveFabric now = LiveVerb.told(console, () -> LiveRebuild.carryOut(live));
      console.out().print(outcome(live, now));
    } else if (seen.isNeeded()) {
      throw BadFile.whole(
          name, "nothing was changed", "add --accept-loss to rebuild and lose those writes");
    } else if (!LiveRebuild.isLed(live)) {
      throw BadFile.whole(
          name,
          "has no leader, and nothing was changed",
          "add --accept-loss to restart its switches");
    }
    return ExitCode.FINE;
  }

  private static String outcome(LiveFabric before, LiveFabric now) {
    List<Integer> ids = ids(now);
    return ids.equals(ids(before))
        ? "live: there is a leader, and nothing was lost%n".formatted()
        : "live: %s is rebuilt; its paxos group is now %s, as %s says%n"
            .formatted(
                now.fabric().name(),
                String.join(", ", ids.stream().map(String::valueOf).toList()),
                now.runDirectory().resolve("fabric.yaml"));
  }

  private static List<Integer> ids(LiveFabric live) {
    return live.fabric().services().stream().map(each -> each.group().id()).toList();
  }
}
