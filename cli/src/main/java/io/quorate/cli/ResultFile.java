package io.quorate.cli;

import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Keeps a mistyped name of an output from replacing a user's file. */
final class ResultFile {

  private static final int START_BYTES = 512;

  private ResultFile() {}

  /**
   * Refuses an existing file, unless it is empty or a former result of the same kind.
   *
   * @param kind such as "a trace"
   * @param isOfKind gets the beginning of the file
   */
  static void requireReplaceable(
      String option, Path file, String kind, Predicate<String> isOfKind) {
    if (Files.exists(file) && !(Files.isRegularFile(file) && isFormer(file, isOfKind))) {
      throw BadFile.whole(option + " " + file, "exists and is not " + kind, "name another file");
    }
  }

  private static boolean isFormer(Path file, Predicate<String> isOfKind) {
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(START_BYTES), StandardCharsets.UTF_8);
      return start.isEmpty() || isOfKind.test(start);
    } catch (IOException unreadable) {
      return false;
    }
  }
}
