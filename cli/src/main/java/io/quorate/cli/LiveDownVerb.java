package io.quorate.cli;

import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.file.BadFile;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.plan.Holdings;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "down",
    header = "Removes live fabrics, and deletes their data.",
    description = {
      "Ends their processes and removes their bridges, namespaces and files, including the"
          + " leftovers of a killed run. A fabric that this machine has joined is removed from"
          + " all its machines, with its data. An unknown name is an error.",
      "The command first prints which data will be deleted. On a terminal, it asks"
          + " before deleting a folder of --data, or a fabric on several machines."
    },
    footer = {
      "  sudo ./quorate live down",
      "  sudo ./quorate live down wan-three",
      "  sudo ./quorate live down --data /srv/redis"
    })
final class LiveDownVerb implements Callable<Integer> {
  private final Console console;

  @Mixin private ChosenFabrics fabrics = new ChosenFabrics();

  @Mixin private Confirmation confirmation = new Confirmation();

  LiveDownVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    return LiveVerb.told(console, this::removeAll);
  }

  private int removeAll() {
    fabrics.folder().ifPresent(this::remove);
    fabrics.names().forEach(this::remove);
    return ExitCode.FINE;
  }

  private void remove(DataFolder folder) {
    delete(folder);
    console.out().print("live: the fabric in %s is gone%n".formatted(folder.path()));
  }

  private void remove(String name) {
    Path directory = UpOptions.defaults().runDirectory(name);
    Optional<DataFolder> folder = DataFolder.of(directory);
    if (folder.isEmpty() && Files.exists(RunFile.LAUNCH_OPTIONS.in(directory))) {
      console.complain("deleting " + describe(directory));
    }
    folder
        .filter(each -> each.runDirectory().equals(Optional.of(directory)))
        .ifPresent(this::delete);
    boolean wasHere = LastingFabric.remove(directory) || folder.isPresent();
    Optional<JoinedFabric> joined = JoinedFabric.named(name);
    if (!wasHere && joined.isEmpty()) {
      throw LiveFabrics.notRunning(name);
    }
    joined.ifPresent(each -> removeEverywhere(name, each));
    console.out().print("live: %s is gone%n".formatted(name));
  }

  private void removeEverywhere(String name, JoinedFabric joined) {
    announce(
        name,
        describe(AgentFiles.root().resolve(name)) + ", and the same on the other machines",
        "ending `live join` stops a machine and keeps its data");
    List<String> left = joined.down();
    if (!left.isEmpty()) {
      throw BadFile.whole(
          name,
          "is gone from this machine, but not from "
              + String.join(", ", left)
              + ", which could not be reached",
          "run `live down` there");
    }
  }

  private void delete(DataFolder folder) {
    try (LiveFabric.RunLock _ = folder.lock()) {
      announce(
          folder.path().toString(),
          describe(folder.path()),
          "`live stop` ends a fabric and keeps its data");
      new LastingFabric(folder).abandon();
      folder.delete();
    }
  }

  /** Throws if the user declines. */
  private void announce(String subject, String what, String otherWay) {
    if (!confirmation.allows(console, "Delete " + what)) {
      throw BadFile.whole(subject, "was not deleted", otherWay);
    }
    console.complain("deleting " + what);
  }

  private static String describe(Path folder) {
    long ballast = new DataFiles(folder).path(Holdings.BALLAST).toFile().length();
    return "all data of the service in %s (%s)"
        .formatted(folder, SizeUnits.format(Math.max(0, DataFiles.bytes(folder) - ballast)));
  }
}
