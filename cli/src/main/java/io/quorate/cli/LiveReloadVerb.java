package io.quorate.cli;

import io.quorate.base.file.YamlFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.operations.members.LiveReload;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.topology.LiveFabric;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "reload",
    header = "Applies a changed fabric file to a running fabric.",
    description = {
      "Sends each switch only the entries that differ, in one bundle. If the file is"
          + " invalid, nothing changes. In a plain network, switches, hosts and links may be"
          + " added and removed (docs/run/live.md)."
    },
    footer = {"  sudo ./quorate live reload fabrics/campus.yaml"})
final class LiveReloadVerb implements Callable<Integer> {
  private final Console console;
  private int exitCode = ExitCode.FINE;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "The changed fabric file.")
  private String fabricName = "";

  LiveReloadVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    ProjectFiles.Found file = new ProjectFiles(console.home()).foundFabric(fabricName);
    String name = FabricFile.parse(file.text()).name();
    LiveFabric running = LiveVerb.told(console, () -> LiveFabrics.open(name));
    Fabric changed = FabricFile.parseChanged(YamlFile.parse(file.text()), running.fabric());
    if (changed.pipeline() == null && changed.sampling() != null) {
      reload(running, changed);
      return exitCode;
    }
    // New table numbers are saved only if the reload succeeds.
    Runnable reloadAndSave =
        () ->
            KeptTables.of(
                console, file, changed.apps(), apps -> reload(running, changed.with(apps)));
    // Ctrl-C must not separate what is installed from the stored description.
    try (ShutdownWork exit = new ShutdownWork(() -> {})) {
      exit.notDuring(reloadAndSave);
    }
    return exitCode;
  }

  private void reload(LiveFabric running, Fabric changed) {
    for (String line : LiveVerb.told(console, () -> LiveReload.apply(running, changed))) {
      console.out().print(line + "\n");
      if (line.endsWith(LiveReload.UNREACHABLE)) {
        exitCode = ExitCode.UNKNOWN;
      }
    }
  }
}
