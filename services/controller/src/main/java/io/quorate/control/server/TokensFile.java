package io.quorate.control.server;

import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.TextFile;
import io.quorate.trunk.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;

/** A file with a token on each line. A word that begins with {@code #} begins a remark. */
final class TokensFile {

  private TokensFile() {}

  /** Reads the file that a value names. No message shows a token. */
  static List<String> read(ConfigValue file) {
    List<String> lines;
    try {
      lines = TextFile.read(file.path()).text().lines().toList();
    } catch (BadFile e) {
      throw file.error(String.valueOf(e.getMessage()));
    }
    List<String> tokens = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String token = lines.get(i).replaceFirst("(^|\\h)#.*", "").replaceAll("^\\h+|\\h+$", "");
      if (!token.matches("[!-~]*")) {
        throw file.error(
            "%s:%d: a token must be printable ASCII without spaces, since it is sent in a header"
                .formatted(file.path(), i + 1));
      }
      if (!token.isEmpty()) {
        tokens.add(token);
      }
    }
    return tokens;
  }
}
