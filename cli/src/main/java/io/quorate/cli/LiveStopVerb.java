package io.quorate.cli;

import io.quorate.fabric.file.BadFile;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "stop",
    header = "Stops live fabrics, and keeps their data.",
    description = {
      "Removes the processes and namespaces of a fabric that was started with --data. The same"
          + " `live up` starts the fabric again. With --data-in-files, its servers then start"
          + " from their files. Refuses if data would be lost (docs/run/live.md)."
    },
    footer = {"  sudo ./quorate live stop", "  sudo ./quorate live stop --data /srv/redis"})
final class LiveStopVerb implements Callable<Integer> {
  private final Console console;

  @Mixin private ChosenFabrics fabrics = new ChosenFabrics();

  LiveStopVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    return LiveVerb.told(console, this::stopAll);
  }

  private int stopAll() {
    Map<Path, DataFolder> chosen = new LinkedHashMap<>();
    for (String name : fabrics.names()) {
      Path directory = UpOptions.defaults().runDirectory(name);
      chosen.put(directory, DataFolder.of(directory).orElseThrow(() -> hasNoFolder(name)));
    }
    fabrics
        .folder()
        .ifPresent(folder -> folder.runDirectory().ifPresent(each -> chosen.put(each, folder)));
    if (chosen.isEmpty()) {
      console.out().print("live: there is nothing to stop%n".formatted());
    }
    chosen.forEach(this::stop);
    return ExitCode.FINE;
  }

  private void stop(Path directory, DataFolder folder) {
    try (LiveFabric.RunLock _ = folder.lock()) {
      new LastingFabric(folder).stop(directory, console::complain);
    }
    console
        .out()
        .print(
            "live: %s is stopped; its data is in %s%n"
                .formatted(directory.getFileName(), folder.path()));
  }

  private static BadFile hasNoFolder(String name) {
    if (JoinedFabric.names().contains(name)) {
      return BadFile.whole(
          name,
          "runs on several machines",
          "end `live join` on each machine, which keeps the data");
    }
    return LiveFabrics.running().contains(name)
        ? BadFile.whole(
            name,
            "was started without --data, so a stop would lose its data",
            "`live down " + name + "` deletes the fabric")
        : LiveFabrics.notRunning(name);
  }
}
