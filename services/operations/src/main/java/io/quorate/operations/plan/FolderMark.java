package io.quorate.operations.plan;

import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * How far the server of a folder has come. The file {@code FOLDER.mark} has one line of 16
 * hexadecimal digits for each field. The preloaded library overwrites the first line.
 *
 * @param step the last request or tick that the server has finished; 0 for none, or if unknown
 * @param point the log offset of the files that the server has started from; -1 if unknown
 * @param savedStep the step after which the server has written all its data and ended; otherwise -1
 * @param isDoubted true if the server may have differed from the others in its last steps
 */
public record FolderMark(long step, long point, long savedStep, boolean isDoubted) {
  /** Releases up to 0.7.0 wrote no marks. */
  public static final FolderMark UNKNOWN = new FolderMark(0, -1, -1, false);

  private static final int DIGITS = 16;

  public static FolderMark fresh(long point) {
    return new FolderMark(0, point, -1, false);
  }

  /** {@link #UNKNOWN} for a damaged text. */
  public static FolderMark parse(String text) {
    if (!text.matches("(\\p{XDigit}{%s}\n){4}".formatted(DIGITS))) {
      return UNKNOWN;
    }
    long[] fields = text.lines().mapToLong(HexFormat::fromHexDigitsToLong).toArray();
    return new FolderMark(fields[0], fields[1], fields[2], fields[3] != 0);
  }

  public String text() {
    return LongStream.of(step, point, savedStep, isDoubted ? 1 : 0)
        .mapToObj(each -> HexFormat.of().toHexDigits(each) + "\n")
        .collect(Collectors.joining());
  }

  public boolean isKnown() {
    return point >= 0;
  }

  /** True if the files also hold what the server had only in memory. */
  public boolean isSaved() {
    return savedStep == step;
  }

  public FolderMark saved() {
    return new FolderMark(step, point, step, isDoubted);
  }

  public FolderMark doubted() {
    return new FolderMark(step, point, savedStep, true);
  }
}
