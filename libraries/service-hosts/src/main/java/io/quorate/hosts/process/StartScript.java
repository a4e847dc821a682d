package io.quorate.hosts.process;

import io.quorate.base.file.BadFile;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a script with the line ends of Windows, which the shell would report as "not found". */
public final class StartScript {
  private static final Pattern PROGRAM =
      Pattern.compile("\\s*(?:(?:exec|sh|bash|\\w+=\\S*)\\s+)*+(['\"]?)(.+?)\\1(?:[\\s;]|$)");
  private static final Pattern WITH_CRLF = Pattern.compile("\\x{feff}?#!.*\r");

  /** Linux reads no more of a script's first line. */
  private static final int LINE_BYTES = 256;

  private StartScript() {}

  /** Throws {@link BadFile} if the shell command begins with such a script. */
  public static void requireUnixLines(String command) {
    Matcher program = PROGRAM.matcher(command);
    if (!program.lookingAt() || !new File(program.group(2)).isFile()) {
      return;
    }
    try (InputStream in = new FileInputStream(program.group(2))) {
      if (WITH_CRLF
          .matcher(new String(in.readNBytes(LINE_BYTES), StandardCharsets.UTF_8))
          .lookingAt()) {
        throw BadFile.whole(
            program.group(2),
            "has CRLF line ends, with which Linux cannot run a script",
            "save the file with LF");
      }
    } catch (IOException unreadable) {
      // The shell will say why.
    }
  }
}
