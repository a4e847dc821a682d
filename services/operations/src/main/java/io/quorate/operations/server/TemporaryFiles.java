package io.quorate.operations.server;

import io.quorate.operations.OperationFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Holds a server's private {@code /tmp}, {@code $TMPDIR} and {@code /dev/shm} beyond the server's
 * end, so that their files can be stored with the others. {@code kept_tmp.c} puts them back.
 */
final class TemporaryFiles implements AutoCloseable {

  /** The working directory keeps the folders alive. In shm, the machine's entries are mounted. */
  private static final String SCRIPT =
      """
      set -e
      [ -z "$1" ] || cd "/proc/$1/root$3"
      echo held
      read -r go
      [ "$1" ] || exit 0
      kept=$2/.quorate-tmp
      mkdir -m 700 "$kept"
      for each in own tmp shm; do [ ! -d $each ] || cp -ax $each "$kept"; done
      for each in /dev/shm/* /dev/shm/.[!.]*; do rm -rf "$kept/shm/${each##*/}"; done
      find "$kept" -type s -delete
      [ -n "$(find "$kept" ! -type d -print -quit)" ] || rm -r "$kept"
      """;

  private final Process holder;
  private final BufferedReader output;

  /**
   * Call while the server runs. A server without the library's {@code init} has no such folders.
   */
  TemporaryFiles(OptionalLong init, Path folder) throws IOException {
    String id = init.isPresent() ? Long.toString(init.getAsLong()) : "";
    holder =
        new ProcessBuilder(
                "sh", "-c", SCRIPT, "quorate", id, folder.toString(), HostCommand.OWN_FOLDER)
            .redirectErrorStream(true)
            .start();
    output = holder.inputReader(StandardCharsets.UTF_8);
    if (!"held".equals(output.readLine())) {
      throw new OperationFailure("its server has ended");
    }
  }

  /** Call when the server has ended. Copies what it has left into its folder. */
  void store() throws IOException {
    holder.getOutputStream().write('\n');
    holder.getOutputStream().close();
    String complaints = output.lines().collect(Collectors.joining("; "));
    if (holder.onExit().join().exitValue() != 0) {
      throw new OperationFailure("cannot store the server's temporary files: " + complaints);
    }
  }

  @Override
  public void close() {
    holder.destroy();
  }
}
