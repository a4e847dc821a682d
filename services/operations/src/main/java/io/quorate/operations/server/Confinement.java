package io.quorate.operations.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Lets a server outside deterministic mode write only to {@code $SERVER_DIR}, and to a {@code
 * /dev/shm} of its own, which is also its {@code $TMPDIR}. In deterministic mode, {@code confine.c}
 * does that.
 */
public final class Confinement {

  /** A mount that another one hides cannot be changed, and cannot be written to either. */
  private static final String SCRIPT =
      """
      set -e
      mount -n -o remount,bind,ro /
      awk '$4 !~ /^net:/ && $5 !~ "^/proc(/|$)" && $6 ~ /^rw/ { print $5 }' /proc/self/mountinfo |
        sed 's/\\\\/&0/g' | while read -r place; do
        mount -n -o remount,bind,ro "$(printf %b "$place")" 2>/dev/null || true
      done
      exec 9<"$SERVER_DIR"
      mount -n -t tmpfs -o mode=1777 quorate /dev/shm
      (umask 022 && mkdir -p "$SERVER_DIR")
      mount -n --no-canonicalize --bind /proc/self/fd/9 "$SERVER_DIR"
      mount -n -o remount,bind,rw "$SERVER_DIR"
      TMPDIR=/dev/shm exec "$@" 9<&-
      """;

  /** These words run the command that follows them. */
  public static final List<String> WORDS =
      List.of("unshare", "--mount", "--propagation", "slave", "sh", "-c", SCRIPT, "quorate");

  private Confinement() {}

  private static Path mark(Path runDirectory) {
    return RunFile.KEPT.in(runDirectory).resolve("confined");
  }

  /** Call before the servers start. The replay of an earlier release's log may need its writes. */
  static void beginUnlessServed(Path runDirectory) throws IOException {
    if (!new FirstEnvironment(runDirectory).isFinal()) {
      var _ = PrivateFolders.make(RunFile.KEPT.in(runDirectory));
      AtomicFile.replaceDurably(mark(runDirectory), "");
    }
  }

  /** The words before the command of this fabric's servers. */
  static List<String> wordsFor(Path runDirectory) {
    return Files.exists(mark(runDirectory)) ? WORDS : List.of();
  }
}
