package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.service.LiveBackup;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backup",
    header = "Copies the files of a running service.",
    description = {
      "Compares the hosts' files, ends one server of this machine in order, and copies its"
          + " $SERVER_DIR. That host then replays the log. The copy has all acknowledged requests,"
          + " and `live up --files` restores it. Needs deterministic mode (docs/run/operate.md)."
    },
    footer = {
      "  sudo ./quorate live backup monday",
      "  sudo ./quorate live backup monday --fabric redis"
    })
final class LiveBackupVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "OUT", description = "New folder for the copy.")
  private Path out = Path.of("");

  @Option(
      names = "--fabric",
      paramLabel = "NAME",
      description = "Name of a running fabric. Default: the only one.")
  private @Nullable String fabric;

  LiveBackupVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Path place = out.toAbsolutePath();
    if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
      throw BadFile.whole(out.toString(), "already exists", "name a new folder");
    }
    if (!Files.isDirectory(place.resolveSibling("."))) {
      throw BadFile.whole(out.toString(), "its directory does not exist", "create it first");
    }
    LiveBackup backup = LiveVerb.told(console, () -> LiveBackup.of(fabric));
    HostStatus source = LiveVerb.told(console, () -> backup.write(place, console::complain));
    console
        .out()
        .print(
            "live: %s has the files of %s after request %s%s%n"
                .formatted(
                    out,
                    source.name(),
                    source.packets(),
                    source.halted() ? ", the last before the server fails" : " or a later one"));
    return ExitCode.FINE;
  }
}
