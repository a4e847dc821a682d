package io.quorate.base.text;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/** Replaces a file atomically. Follows symbolic links and overwrites only regular files. */
public final class AtomicFile {

  private static final int LINKS_MAX = 40;
  private static final int NAMES_MAX = 1_000;

  public interface Content {
    void write(Writer out) throws IOException;
  }

  private AtomicFile() {}

  /** Throws {@link UncheckedIOException}; errors name this file rather than the temporary one. */
  public static void write(Path file, Content content) {
    try {
      Path target = target(file);
      Path part = fresh(target);
      try {
        try (Writer out =
            new BufferedWriter(
                new OutputStreamWriter(Files.newOutputStream(part), StandardCharsets.UTF_8))) {
          content.write(out);
        }
        move(part, target);
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (FileSystemException e) {
      FileSystemException told = new FileSystemException(file.toString(), null, reason(e));
      told.initCause(e);
      throw new UncheckedIOException(told);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Resolves symbolic links, including dangling ones. */
  private static Path target(Path file) throws IOException {
    if (Files.exists(file)) {
      if (!Files.isRegularFile(file)) {
        throw new FileSystemException(file.toString(), null, "is no regular file");
      }
      if (!Files.isWritable(file)) {
        throw new AccessDeniedException(file.toString());
      }
      return file.toRealPath();
    }
    Path target = file.toAbsolutePath();
    for (int links = 0; Files.isSymbolicLink(target); links++) {
      if (links == LINKS_MAX) {
        throw new FileSystemException(file.toString(), null, "too many symbolic links");
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }

  /** Creates a temporary sibling with default permissions, unlike {@code createTempFile}. */
  private static Path fresh(Path target) throws IOException {
    for (int number = 1; number <= NAMES_MAX; number++) {
      Path part = target.resolveSibling(".quorate." + number + ".part");
      try {
        Files.newOutputStream(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
            .close();
        return part;
      } catch (FileAlreadyExistsException e) {
        // The name is in use; try the next one.
      }
    }
    throw new FileSystemException(
        target.toString(), null, "too many .quorate.N.part stand beside it");
  }

  private static void move(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static String reason(FileSystemException e) {
    return switch (e) {
      case NoSuchFileException _ -> "there is no such directory";
      case AccessDeniedException _ -> "permission denied";
      default -> Objects.requireNonNullElse(e.getReason(), String.valueOf(e.getMessage()));
    };
  }
}
