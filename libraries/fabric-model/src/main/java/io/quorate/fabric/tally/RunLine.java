package io.quorate.fabric.tally;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of a run's output file, cleaned of what editors and chats add: unusual or trailing
 * whitespace, empty lines and Markdown fences.
 *
 * @param file the file, for messages
 * @param number the line number, from 1
 * @param text the stripped line, with each whitespace character replaced by a space
 */
record RunLine(Path file, int number, String text) {

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}+");
  private static final Pattern BLANK = Pattern.compile("[\\s\\p{Z}\\p{Cc}]");
  private static final Pattern FENCE = Pattern.compile("(`{3,}|~{3,})[^`~]*");

  /**
   * Reads a file.
   *
   * @param mend the remedy to suggest in the error
   * @throws BadFile if it cannot be read
   */
  static List<RunLine> read(Path file, String mend) {
    List<RunLine> lines = new ArrayList<>();
    try (BufferedReader text = TextFile.lines(file)) {
      int number = 0;
      for (String written = text.readLine(); written != null; written = text.readLine()) {
        number++;
        String line = plain(written);
        if (!line.isEmpty() && !FENCE.matcher(line).matches()) {
          lines.add(new RunLine(file, number, line));
        }
      }
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + FileErrors.of(file, e), mend);
    }
    return lines;
  }

  private static String plain(String line) {
    return BLANK.matcher(INVISIBLE.matcher(line).replaceAll("")).replaceAll(" ").strip();
  }

  /** Creates an error at this line. */
  BadFile bad(String what, String mend) {
    return BadFile.at(file.toString(), number, 1, what, mend);
  }
}
