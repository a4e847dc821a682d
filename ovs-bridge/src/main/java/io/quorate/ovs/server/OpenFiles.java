package io.quorate.ovs.server;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a process has open, from proc_pid_fd(5).
 *
 * @param targets by the link of each descriptor, what it stands for
 */
record OpenFiles(Path process, Map<Path, Path> targets) {

  private static final List<String> STANDARD_STREAMS = List.of("0", "1", "2");

  /** Nothing if the process has ended. */
  static OpenFiles of(long pid) {
    Path process = Path.of("/proc/" + pid);
    Map<Path, Path> targets = new LinkedHashMap<>();
    try {
      for (Path link : FileTrees.list(process.resolve("fd"))) {
        Path target = target(link);
        if (target != null) {
          targets.put(link, target);
        }
      }
    } catch (IOException | UncheckedIOException ended) {
      targets.clear();
    }
    return new OpenFiles(process, targets);
  }

  private static @Nullable Path target(Path link) {
    try {
      return Files.readSymbolicLink(link);
    } catch (IOException closed) {
      return null;
    }
  }

  boolean hasSocket(long inode) {
    return targets.containsValue(Path.of("socket:[" + inode + "]"));
  }

  @Nullable Path workingDirectory() {
    return target(process.resolve("cwd"));
  }

  /** The files that are open for writing, other than the standard streams. */
  List<Path> written() {
    return targets.entrySet().stream()
        .filter(each -> each.getValue().isAbsolute() && isWritten(each.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The permissions of a descriptor's link are its access mode. */
  private static boolean isWritten(Path link) {
    try {
      return !STANDARD_STREAMS.contains(String.valueOf(link.getFileName()))
          && Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
              .contains(PosixFilePermission.OWNER_WRITE);
    } catch (IOException closed) {
      return false;
    }
  }
}
