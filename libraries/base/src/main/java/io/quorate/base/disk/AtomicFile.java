package io.quorate.base.disk;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Replaces a file by renaming a temporary one, so that a reader sees the old content or the new.
 *
 * <p>The {@code write} methods are for files that users name: they follow symbolic links, overwrite
 * only regular files, and allow concurrent writers. The {@code replace} methods are for a program's
 * own state, which has one writer: their temporary file has a fixed name, so crashes leave at most
 * one.
 */
public final class AtomicFile {

  /** Ends the name of the temporary file of the {@code replace} methods. */
  public static final String NEXT = ".next";

  private static final int LINKS_MAX = 40;
  private static final int NAMES_MAX = 1_000;

  /** Writes a file's text, which is stored as UTF-8. */
  public interface Content {
    void write(Writer out) throws IOException;
  }

  private interface Creation {
    Path create(Path file) throws IOException;
  }

  private interface Step {
    void run(Path temporary, Path target) throws IOException;
  }

  private AtomicFile() {}

  /**
   * Writes a file that is closed to other users, unless it exists and is read-only.
   *
   * @throws UncheckedIOException that names this file rather than the temporary one
   */
  public static void write(Path file, Content content) {
    if (Files.isRegularFile(file) && !Files.isWritable(file)) {
      throw failure(file, new AccessDeniedException(file.toString()));
    }
    write(
        file,
        content,
        PrivatePaths::createFile,
        (temporary, target) -> {
          PrivatePaths.giveToCaller(temporary);
          rename(temporary, target);
        });
  }

  /**
   * Writes a file so that it survives a power failure.
   *
   * @throws UncheckedIOException that names this file rather than the temporary one
   */
  public static void writeDurably(Path file, String text) {
    write(file, out -> out.write(text), Files::createFile, AtomicFile::syncAndRename);
  }

  /** Replaces a state file that all users may read, whatever the umask. Does not sync it. */
  public static void replace(Path file, String text) throws IOException {
    Path next = Files.write(next(file), text.getBytes(StandardCharsets.UTF_8));
    Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
    rename(next, file);
  }

  /** Replaces a state file so that it survives a power failure. */
  public static void replaceDurably(Path file, String text) throws IOException {
    syncAndRename(Files.write(next(file), text.getBytes(StandardCharsets.UTF_8)), file);
  }

  /** Renames a file that the caller has synced, and makes its new name durable. */
  public static void renameDurably(Path synced, Path target) throws IOException {
    rename(synced, target);
    FileTrees.sync(target.resolveSibling("."));
  }

  private static void write(Path file, Content content, Creation creation, Step commit) {
    try {
      Path target = target(file);
      Path temporary = createTemporary(target, creation);
      try {
        try (Writer out =
            new BufferedWriter(
                new OutputStreamWriter(Files.newOutputStream(temporary), StandardCharsets.UTF_8))) {
          content.write(out);
        }
        commit.run(temporary, target);
      } catch (IOException | RuntimeException | Error e) {
        // After a rename the name may belong to another writer.
        Files.deleteIfExists(temporary);
        throw e;
      }
    } catch (FileSystemException e) {
      throw failure(file, e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path next(Path file) {
    return file.resolveSibling(file.getFileName() + NEXT);
  }

  private static void syncAndRename(Path temporary, Path target) throws IOException {
    FileTrees.sync(temporary);
    renameDurably(temporary, target);
  }

  private static void rename(Path temporary, Path target) throws IOException {
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Resolves symbolic links, including dangling ones. */
  private static Path target(Path file) throws IOException {
    if (Files.exists(file)) {
      if (!Files.isRegularFile(file)) {
        throw new FileSystemException(file.toString(), null, "is not a regular file");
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

  private static Path createTemporary(Path target, Creation creation) throws IOException {
    for (int number = 1; number <= NAMES_MAX; number++) {
      try {
        return creation.create(target.resolveSibling(".quorate." + number + ".part"));
      } catch (FileAlreadyExistsException e) {
        // The name is in use; try the next one.
      }
    }
    throw new FileSystemException(
        target.toString(), null, "its directory has too many files named .quorate.N.part");
  }

  private static UncheckedIOException failure(Path file, FileSystemException cause) {
    String reason =
        cause instanceof NoSuchFileException
            ? "there is no such directory"
            : FileErrors.of(file, cause);
    FileSystemException named = new FileSystemException(file.toString(), null, reason);
    named.initCause(cause);
    return new UncheckedIOException(named);
  }
}
