package io.quorate.cli;

import io.quorate.fabric.file.BadFile;
import io.quorate.ovs.launch.LiveRebuild;
import io.quorate.ovs.run.LiveFabrics;
import io.quorate.ovs.topology.LiveFabric;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "rebuild",
    header = "Makes a new group of what is left when a quorum is lost for good.",
    description = {
      "For a group of which so many members have lost their disks that the others may never go on by"
          + " themselves. Says what each member has, and what is lost; changes nothing before"
          + " --accept-loss is given. Where a quorum has its disks, processes"
          + " are only started again if nobody leads, and nothing is lost (docs/replication.md)."
    },
    footer = {
      "  sudo ./quorate live rebuild wan-three-kv",
      "  sudo ./quorate live rebuild wan-three-kv --accept-loss"
    })
final class LiveRebuildVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of a fabric that stands.")
  private String name = "";

  @Option(
      names = "--accept-loss",
      description = "Do it: writes that only the lost members had are given up for good.")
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
      LiveFabric now = LiveVerb.told(console, () -> LiveRebuild.carryOut(live));
      console.out().print(outcome(live, now));
    } else if (seen.isNeeded()) {
      throw BadFile.whole(
          name, "nothing was changed", "add --accept-loss to give that up and go on");
    }
    return ExitCode.FINE;
  }

  private static String outcome(LiveFabric before, LiveFabric now) {
    List<Integer> ids = ids(now);
    return ids.equals(ids(before))
        ? "live: there is a leader, and nothing was lost%n".formatted()
        : "live: %s goes on; its paxos group is now %s, as %s says%n"
            .formatted(
                now.fabric().name(),
                String.join(", ", ids.stream().map(String::valueOf).toList()),
                now.runDirectory().resolve("fabric.yaml"));
  }

  private static List<Integer> ids(LiveFabric live) {
    return live.fabric().services().stream().map(each -> each.group().id()).toList();
  }
}
