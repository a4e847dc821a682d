package io.quorate.operations.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.plan.FileStep;
import io.quorate.operations.plan.Holdings;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * Before a restart, copies the folder of a fabric on one machine, so that {@code live up --data}
 * can start the former log. The switches are stopped meanwhile, so the copy is what killed switches
 * would leave. Large files that never change are shared as hard links.
 */
public record FormerLog(Deployment live, DataFolder folder) {
  /**
   * The arguments are the folder, the copy, and the switches' process ids. The script ends the stop
   * even if its caller is killed. Only the last file of a packet log can still change.
   */
  private static final String COPY =
      """
      cd "$1"; copy=$2; shift 2
      trap 'kill -CONT "$@" || true' EXIT
      trap 'exit 1' HUP INT TERM PIPE
      own() { xargs -0r cp --archive --parents --remove-destination --sparse=always --reflink=auto -t "$copy"; }
      cp --archive --link kept "$copy"
      find quorate-data.json fabric.yaml kept ! -path 'kept/files/*' -type f -size -1025k -print0 | own
      kill -STOP "$@" || true
      cp --archive --link switches "$copy"
      find switches -type f ! -name 'log1-*' ! -name 'files1-*' ! -name 'image1-*' -print0 | own
      for hosts in switches/*/*/hosts; do find "$hosts" -name 'log1-*' -print0 | sort -z | tail -zn 1; done | own
      """;

  /** About the size of the files of a member that cannot be shared. */
  private static final long PAXOS_LOG_BYTES = 64 << 20;

  /** Returns false, and keeps nothing, if the disk lacks the room. */
  public boolean keep(long base, List<Long> switchProcesses) throws IOException {
    DataFiles files = new DataFiles(folder.path());
    long logBytes = DataFiles.bytes(RunFile.SWITCHES.in(folder.path()));
    long members = live.fabric().group().members().size();
    if (!Ballast.room(live, logBytes, Ballast.largestFolderBytes(live))
        .canSpare(Math.min(logBytes, members * PAXOS_LOG_BYTES))) {
      return false;
    }
    String name = Holdings.FORMER_LOG + base;
    Path draft = files.path(name + AtomicFile.NEXT);
    List<FileStep> dropDraft = List.of(new FileStep.Delete(name + AtomicFile.NEXT));
    files.apply(dropDraft);
    try {
      Files.createDirectory(
          draft,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      List<String> words =
          new ArrayList<>(
              List.of(
                  "bash",
                  "-ec",
                  "set -o pipefail\n" + COPY,
                  "copy",
                  folder.path().toString(),
                  draft.toString()));
      switchProcesses.forEach(each -> words.add(each.toString()));
      new Shell(live.runDirectory()).run(words.toArray(String[]::new));
      files.apply(
          List.of(
              new FileStep.Sync(name + AtomicFile.NEXT),
              new FileStep.Delete(name),
              new FileStep.Rename(name + AtomicFile.NEXT, name)));
      return true;
    } finally {
      files.apply(dropDraft);
    }
  }
}
