package io.quorate.cli;

import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.file.BadFile;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.UpOptions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "down",
    header = "Removes live fabrics, and deletes their data.",
    description = {
      "Ends their processes and removes their bridges, namespaces and files, including the"
          + " leftovers of a killed run. A fabric that this machine has joined is removed from"
          + " all its machines, with its data. An unknown name is an error.",
      "The command first prints which data will be deleted. On a terminal, it asks"
          + " before deleting a folder of --data."
    },
    footer = {
      "  sudo ./quorate live down",
      "  sudo ./quorate live down wan-three",
      "  sudo ./quorate live down --data /srv/redis"
    })
final class LiveDownVerb implements Callable<Integer> {
  private final Console console;

  @Mixin private ChosenFabrics fabrics = new ChosenFabrics();

  @Option(names = "--yes", description = "Do not ask on a terminal.")
  private boolean isConfirmed;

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
    console.complain(
        "deleting "
            + describe(AgentFiles.root().resolve(name))
            + ", and the same on the other machines");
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
      String what = describe(folder.path());
      Optional<java.io.Console> terminal =
          Optional.ofNullable(System.console())
              .filter(each -> !isConfirmed && console.rewrites() && each.isTerminal());
      if (terminal.isPresent()
          && !String.valueOf(terminal.get().readLine("Delete %s? [y/N] ", what))
              .matches("(?i)y(es)?")) {
        throw BadFile.whole(
            folder.path().toString(),
            "was not deleted",
            "`live stop` ends a fabric and keeps its data");
      }
      console.complain("deleting " + what);
      new LastingFabric(folder).abandon();
      folder.delete();
    }
  }

  private static String describe(Path folder) {
    return "all data of the service in %s (%s)"
        .formatted(folder, SizeUnits.format(bytes(folder.toFile())));
  }

  /** Files may vanish meanwhile, which {@link Files#walk} would not allow. */
  private static long bytes(File file) {
    File[] entries = Files.isSymbolicLink(file.toPath()) ? new File[0] : file.listFiles();
    return entries == null
        ? file.length()
        : Stream.of(entries).mapToLong(LiveDownVerb::bytes).sum();
  }
}
