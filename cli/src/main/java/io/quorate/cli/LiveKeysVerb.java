package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.operations.machine.MachineKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "keys",
    header = "Makes the keys for a fabric on several machines.",
    description = {
      "Creates a directory for each machine of the fabric file, with its TLS key, the"
          + " certificates of all machines, and the key that authenticates frames. Copy each"
          + " directory to its machine, for `live join --keys` (docs/run/machines.md)."
    },
    footer = {"  ./quorate live keys fabrics/three-machines.yaml keys"})
final class LiveKeysVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file with machines.")
  private String fabricName = "";

  @Parameters(index = "1", paramLabel = "DIR", description = "Directory to create.")
  private Path directory = Path.of("");

  LiveKeysVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Machines machines = LiveJoinVerb.requireMachines(console, fabricName);
    if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      throw BadFile.whole(directory.toString(), "already exists", "name a new directory");
    }
    try {
      MachineKeys.create(machines, directory);
    } catch (IOException e) {
      throw BadFile.whole(
          directory.toString(),
          "cannot be written: " + FileErrors.of(directory, e),
          "choose another place");
    }
    for (Machine each : machines.all()) {
      console
          .out()
          .print("live: copy %s to %s%n".formatted(directory.resolve(each.name()), each.address()));
    }
    return ExitCode.FINE;
  }
}
