package io.quorate.operations.server;

import io.quorate.base.text.Printable;
import io.quorate.fabric.report.Line;
import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.data.ServerFolder;
import io.quorate.operations.plan.Holdings;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the lines that {@code quorate live status} prints about the files of this machine's
 * servers.
 */
public final class ServerFileNotes {
  private static final int NAMED_MAX = 8;

  private ServerFileNotes() {}

  public static List<String> of(Deployment live) {
    HostOptions options = LaunchOptions.of(live).hosts();
    List<String> lines = new ArrayList<>();
    List<Path> changed = new OutsideFiles(live.runDirectory()).changed();
    changed.stream()
        .limit(NAMED_MAX)
        .forEach(each -> lines.add("changed: " + Printable.line(each.toString())));
    if (!changed.isEmpty()) {
      lines.add(
          "the servers still use the former version of %s; %s`quorate live restart` applies the changes"
              .formatted(
                  Line.counted(changed.size(), "file"),
                  options.ownFiles().holdData()
                      ? ""
                      : "only with --data-in-files (docs/run/operate.md#upgrades), "));
    }
    List<String> refused = new OutsideFiles(live.runDirectory()).refused();
    refused.stream()
        .skip(Math.max(0, refused.size() - NAMED_MAX))
        .forEach(each -> lines.add("refused a write outside $SERVER_DIR: " + Printable.line(each)));
    new OutsideFiles(live.runDirectory())
        .describeWritten()
        .ifPresent(each -> lines.add("no restart or backup: " + each));
    Ballast.warning(live).ifPresent(lines::add);
    Path home =
        DataFolder.of(live.runDirectory()).map(DataFolder::path).orElse(live.runDirectory());
    lines.addAll(former(live, new DataFiles(home)));
    for (ServicePort each : ServicePort.here(live)) {
      Path last = new ServerFolder(home, each.host().name()).last();
      if (Files.exists(last)) {
        lines.add(
            "last files: %s stays until %s has caught up".formatted(last, each.host().name()));
      }
    }
    return lines;
  }

  /** The size of the largest folder of this machine's servers. */
  public static long largestFolderBytes(Deployment live) {
    return Ballast.largestFolderBytes(live);
  }

  private static List<String> former(Deployment live, DataFiles files) {
    Holdings held;
    try {
      held = files.read();
    } catch (IOException onlyForRoot) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    for (long point : held.formerLogs()) {
      Path log = files.path(Holdings.FORMER_LOG + point);
      Instant time = Instant.ofEpochSecond(log.toFile().lastModified() / 1_000);
      lines.add("former log: %s, from %s".formatted(log, time));
    }
    for (ServicePort each : ServicePort.here(live)) {
      String name = Holdings.former(each.host().name());
      if (held.has(name)) {
        String state = held.markOf(name).isSaved() ? "saved" : "as after a crash";
        lines.add("former files: %s, %s".formatted(files.path(name), state));
      }
    }
    return lines;
  }
}
