package io.quorate.base.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Describes why a file cannot be read or written, such as {@code permission denied}. */
public final class FileErrors {
  private static final String LOOP = "levels of symbolic links";

  private FileErrors() {}

  public static String of(Path file, IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ when Files.isSymbolicLink(file) ->
          "a symbolic link to " + target(file) + ", which does not exist";
      case NoSuchFileException _ -> "no such file";
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException other when String.valueOf(other.getReason()).contains(LOOP) ->
          "its symbolic links form a loop";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> {
        String message = failure.getMessage();
        yield message == null ? failure.getClass().getSimpleName() : message;
      }
    };
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException e) {
      return "another file";
    }
  }
}
