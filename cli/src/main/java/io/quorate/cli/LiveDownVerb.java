package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.unit.SizeUnits;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.plan.Holdings;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningFabric;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "down",
    aliases = "stop",
    header = "Stops live fabrics, and keeps their data.",
    description = {
      "Ends their processes and removes their bridges and namespaces, including the leftovers of a"
          + " killed run. A fabric that this machine has joined stops on all its machines.",
      "The same `live up` or `live join` starts the fabric again. The command refuses if a"
          + " server's data would be lost. `live stop` is another name for it."
    },
    footer = {
      "  sudo ./quorate live down",
      "  sudo ./quorate live down wan-three",
      "  sudo ./quorate live down --data /srv/redis --delete-data"
    })
final class LiveDownVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "Names of fabrics. Default: all that run, unless --data is given.")
  private List<String> names = List.of();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Select the fabric whose data is in this folder. Default: none.")
  private @Nullable Path data;

  @Option(
      names = "--delete-data",
      description =
          "Delete all data of the selected fabrics, on all their machines, also if they are"
              + " stopped. Needs NAME or --data.")
  private boolean deletes;

  LiveDownVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    return LiveVerb.told(console, this::endAll);
  }

  private int endAll() {
    if (data != null) {
      endIn(data);
    }
    if (data != null || !names.isEmpty()) {
      endEach(names);
    } else if (deletes) {
      throw BadFile.whole("--delete-data", "no fabric is selected", "give its name, or --data");
    } else {
      LiveFabrics.requireAccess();
      endEach(
          Stream.concat(
                  LiveFabrics.running().stream(),
                  JoinedFabric.names().stream()
                      .filter(each -> JoinedFabric.named(each).orElseThrow().runsHere()))
              .distinct()
              .toList());
    }
    return ExitCode.FINE;
  }

  /** A fabric that is refused does not keep the others running. */
  private void endEach(List<String> chosen) {
    Consumer<String> end = deletes ? this::delete : this::stop;
    List<BadFile> failures = new ArrayList<>();
    for (String name : chosen) {
      try {
        var _ =
            LiveVerb.told(
                console,
                () -> {
                  end.accept(name);
                  return name;
                });
      } catch (BadFile failure) {
        failures.add(failure);
      }
    }
    if (!failures.isEmpty()) {
      failures.stream().skip(1).forEach(failures.getFirst()::addSuppressed);
      throw failures.getFirst();
    }
  }

  private void endIn(Path given) {
    DataFolder folder = DataFolder.named(given);
    if (!folder.isOurs()) {
      throw BadFile.whole(
          "--data " + given,
          "holds no fabric that this user can see",
          "give the folder that you passed to `live up`, and run as root");
    }
    if (deletes) {
      delete(folder);
      say("the fabric in " + folder.path() + " is gone");
    } else {
      folder.runDirectory().ifPresent(each -> stop(each, folder));
    }
  }

  private void stop(String name) {
    Path directory = UpOptions.defaults().runDirectory(name);
    Optional<DataFolder> folder = DataFolder.of(directory);
    Optional<JoinedFabric> joined = JoinedFabric.named(name);
    if (folder.isPresent()) {
      stop(directory, folder.get());
    } else if (hasServersDataInMemory(directory)) {
      throw BadFile.whole(
          name,
          "keeps its server's data only in memory, so a stop would lose that data",
          "`live down " + name + " --delete-data` deletes the fabric");
    } else if (LastingFabric.remove(directory)) {
      say(name + " is gone");
    } else if (joined.isEmpty()) {
      sayStopped(name, storedByDefault(name).path());
    }
    if (joined.isPresent()) {
      requireAll(name, "is stopped on", joined.get().stop());
      sayStopped(name, joined.get().runDirectory());
    }
  }

  private static boolean hasServersDataInMemory(Path directory) {
    if (!RunningFabric.isReady(directory) || !Files.exists(RunFile.LAUNCH_OPTIONS.in(directory))) {
      return false;
    }
    LiveFabric live = LiveFabric.open(directory);
    return LaunchOptions.of(live).server() != null && !UnusedMark.isOnAll(live);
  }

  private void stop(Path directory, DataFolder folder) {
    try (LiveFabric.RunLock _ = folder.lock()) {
      new LastingFabric(folder).stop(directory, console::complain);
    }
    sayStopped(String.valueOf(directory.getFileName()), folder.path());
  }

  /** Deletes one fabric. A running fabric comes before a stopped one of the same name. */
  private void delete(String name) {
    Path directory = UpOptions.defaults().runDirectory(name);
    Optional<DataFolder> folder = DataFolder.of(directory);
    Optional<JoinedFabric> joined = JoinedFabric.named(name);
    folder
        .filter(each -> each.runDirectory().equals(Optional.of(directory)))
        .ifPresent(this::delete);
    boolean wasRunning = LastingFabric.remove(directory) || folder.isPresent();
    if (!wasRunning && joined.isPresent()) {
      announceDeletion(joined.get().runDirectory(), ", and the same on the other machines");
      requireAll(name, "is gone from", joined.get().delete());
    } else if (!wasRunning) {
      delete(storedByDefault(name));
    }
    say(name + " is gone");
  }

  private void delete(DataFolder folder) {
    try (LiveFabric.RunLock _ = folder.lock()) {
      announceDeletion(folder.path(), "");
      new LastingFabric(folder).abandon();
      folder.delete();
    }
  }

  private static DataFolder storedByDefault(String name) {
    DataFolder folder = DataFolder.byDefault(name);
    if (!folder.isOurs()) {
      throw LiveFabrics.notRunning(name);
    }
    return folder;
  }

  private static void requireAll(String name, String done, List<String> silentMachines) {
    if (!silentMachines.isEmpty()) {
      throw BadFile.whole(
          name,
          "%s this machine, but %s could not be asked"
              .formatted(done, String.join(", ", silentMachines)),
          "run the same command there");
    }
  }

  private void announceDeletion(Path folder, String elsewhere) {
    long ballast = new DataFiles(folder).path(Holdings.BALLAST).toFile().length();
    console.complain(
        "deleting all data of the service in %s (%s)%s"
            .formatted(
                folder,
                SizeUnits.format(Math.max(0, DataFiles.bytes(folder) - ballast)),
                elsewhere));
  }

  private void sayStopped(String name, Path folder) {
    say(name + " is stopped; its data is in " + folder);
  }

  private void say(String result) {
    console.out().print("live: " + result + "\n");
  }
}
