package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.members.MachineReplacement;
import io.quorate.operations.members.MemberRepair;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.UpOptions;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace",
    header = "Replaces a dead machine with an empty machine, while the service keeps running.",
    description = {
      "Start `live join` on the new machine, with the dead machine's address and keys."
          + " Then run this command on any other machine. The dead machine's disk must never"
          + " be used again. If the command is interrupted, run it again"
          + " (docs/run/machines.md).",
      "For a fabric on disk on one machine, name a member whose log is lost or damaged."
    },
    footer = {"  sudo ./quorate live replace m3"})
final class LiveReplaceVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(
      index = "0",
      paramLabel = "MACHINE",
      description = "The name of the dead machine, or of the member, in the fabric file.")
  private String machine = "";

  @Option(
      names = "--fabric",
      paramLabel = "NAME",
      description = "Name of a running fabric. Default: the only one with that machine or member.")
  private @Nullable String fabric;

  LiveReplaceVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    boolean isChanged = LiveVerb.told(console, this::replace);
    String outcome =
        isChanged
            ? "takes part; "
                + ShellText.asCalled(
                    console, "quorate live status shows when its hosts are in step")
            : "has its files and its votes; nothing was changed";
    console.out().print("live: %s %s%n".formatted(machine, outcome));
    return ExitCode.FINE;
  }

  private boolean replace() {
    List<LiveFabric> local =
        LiveFabrics.running().stream()
            .filter(name -> fabric == null || name.equals(fabric))
            .filter(name -> DataFolder.of(UpOptions.defaults().runDirectory(name)).isPresent())
            .map(LiveFabrics::open)
            .filter(live ->
                live.fabric().services().stream().anyMatch(each -> each.group().node(machine) > 0))
            .toList();
    if (local.size() > 1) {
      throw BadFile.whole(machine, "is a member of several fabrics", "name one with --fabric");
    }
    return local.isEmpty()
        ? new MachineReplacement(joined(), machine, console::complain).execute()
        : new MemberRepair(local.getFirst(), machine, console::complain).execute();
  }

  private JoinedFabric joined() {
    List<JoinedFabric> found =
        JoinedFabric.names().stream()
            .filter(name -> fabric == null || name.equals(fabric))
            .flatMap(name -> JoinedFabric.named(name).stream())
            .filter(each -> each.machines().names().contains(machine))
            .toList();
    if (found.size() != 1) {
      throw found.isEmpty()
          ? BadFile.whole(
              machine,
              "is not a machine of any fabric that this machine has joined",
              "`quorate live status` lists them")
          : BadFile.whole(machine, "is a machine of several fabrics", "name one with --fabric");
    }
    return found.getFirst();
  }
}
