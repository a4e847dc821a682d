package io.quorate.operations.server;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.fabric.report.Line;
import io.quorate.operations.recipe.NamedFiles;
import io.quorate.operations.recipe.ServerCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** The programs and settings of which a replay gives the servers former versions. */
public record ChangedFiles(List<Path> paths) {
  public static final ChangedFiles NONE = new ChangedFiles(List.of());

  private static final int NAMED_MAX = 5;

  /** Leaves out the index of the libraries, which the installation of any package rewrites. */
  public static ChangedFiles in(Path folder) {
    return new ChangedFiles(
        new OutsideFiles(folder)
            .changed().stream().filter(each -> !each.endsWith("ld.so.cache")).toList());
  }

  /** Those files that the user has named, in the server's command or in a file that it names. */
  public ChangedFiles namedBy(ServerCommand command) {
    return isEmpty()
        ? this
        : new ChangedFiles(paths.stream().filter(new NamedFiles(command)::contains).toList());
  }

  public boolean isEmpty() {
    return paths.isEmpty();
  }

  public String names() {
    return paths.stream()
            .limit(NAMED_MAX)
            .map(each -> Printable.line(each.toString()))
            .collect(Collectors.joining(", "))
        + (paths.size() > NAMED_MAX
            ? " and " + Line.counted(paths.size() - NAMED_MAX, "other file")
            : "");
  }

  /** Is equal on machines whose files have changed alike, wherever those files are. */
  public long checksum() {
    return paths.stream().mapToLong(ChangedFiles::checksum).sum();
  }

  private static long checksum(Path file) {
    if (!Files.isRegularFile(file)) {
      return 0;
    }
    CRC32C sum = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
      var _ = in.transferTo(OutputStream.nullOutputStream());
      return sum.getValue();
    } catch (IOException gone) {
      return 0;
    }
  }

  /** For servers that cannot restart from their own files. */
  public BadFile refusal() {
    return BadFile.whole(
        names(),
        "changed after the servers had started, but their data comes back only by a replay with the former version",
        "if $SERVER_DIR has all data, add --data-in-files to apply the change, or add --former-versions to go on without the change");
  }
}
