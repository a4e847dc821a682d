package io.quorate.store.service;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.PrivatePaths;
import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A few lines in a data directory, which a member needs before its node is open. Methods throw
 * {@link BadFile}.
 */
record SideFile(Path path) {

  private static final String FORMAT = "format 1";

  /** Empty if there is no such file. */
  <T> Optional<T> read(Function<List<String>, T> parser) {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try {
      List<String> lines = Files.readAllLines(path);
      if (lines.isEmpty() || !lines.getFirst().equals(FORMAT)) {
        throw unreadable();
      }
      return Optional.of(parser.apply(lines.subList(1, lines.size())));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      throw unreadable();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  void write(List<String> lines) {
    try {
      Path folder = Objects.requireNonNull(path.toAbsolutePath().getParent());
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(Objects.requireNonNull(folder.getParent()));
        PrivatePaths.createDirectory(folder);
      }
      Path next = folder.resolve(path.getFileName() + AtomicFile.NEXT);
      Files.deleteIfExists(next);
      PrivatePaths.createFile(next);
      AtomicFile.replaceDurably(path, FORMAT + "\n" + String.join("\n", lines) + "\n");
    } catch (IOException e) {
      throw failed(e);
    }
  }

  void delete() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private BadFile unreadable() {
    return BadFile.whole(
        path.toString(),
        "it is damaged, or of a newer format",
        "start the version that wrote it, or restore the member");
  }

  private BadFile failed(IOException cause) {
    return BadFile.whole(
        path.toString(), FileErrors.of(path, cause), "check the directory and its owner");
  }
}
