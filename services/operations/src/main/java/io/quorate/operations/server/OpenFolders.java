package io.quorate.operations.server;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.ovs.topology.RunFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;

/**
 * Lets a server reach its folder as any user, although the run directory is closed. Among the
 * server's own mounts, an open directory with only the servers' folders covers the run directory.
 */
final class OpenFolders {
  private static final String COVER =
      """
      run=$0 kept=$1
      shift
      exec 8<"$run"
      mount -t tmpfs -o mode=755 none "$run"
      for each in servers "$kept"; do
        [ -d "/proc/self/fd/8/$each" ] || continue
        mkdir -p "$run/$each"
        mount --no-canonicalize --rbind "/proc/self/fd/8/$each" "$run/$each"
      done
      exec "$@" 8<&-
      """;

  private OpenFolders() {}

  /**
   * The first words of a server's command. There are none if {@code servers/} is closed too,
   * because the preloaded library then mounts the server's folder elsewhere.
   */
  static List<String> prefix(Path runDirectory) {
    boolean usesRealPath =
        UncheckedIo.get(() -> Files.getPosixFilePermissions(RunFile.SERVERS.in(runDirectory)))
            .contains(PosixFilePermission.OTHERS_EXECUTE);
    String kept = runDirectory.relativize(RunFile.KEPT.in(runDirectory)).toString();
    return usesRealPath
        ? List.of(
            "unshare",
            "--mount",
            "--propagation=slave",
            "sh",
            "-ec",
            COVER,
            "" + runDirectory,
            kept)
        : List.of();
  }
}
