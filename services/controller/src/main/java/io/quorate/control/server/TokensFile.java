package io.quorate.control.server;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.control.access.Caller;
import io.quorate.control.resource.ValueType;
import io.quorate.trunk.config.ConfigValue;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A file with a token on each line, which a project and a role may follow. A word that begins with
 * {@code #} begins a remark.
 */
final class TokensFile {

  private TokensFile() {}

  /** Reads the file that a value names. No message shows a token. */
  static Map<String, Caller> read(ConfigValue file) {
    List<String> lines;
    try {
      lines = TextFile.read(file.path()).text().lines().toList();
    } catch (BadFile e) {
      throw file.error(String.valueOf(e.getMessage()));
    }
    Map<String, Caller> tokens = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceFirst("(^|\\h)#.*", "").replaceAll("^\\h+|\\h+$", "");
      try {
        if (!line.isEmpty()) {
          add(List.of(line.split("\\h+", -1)), tokens);
        }
      } catch (IllegalArgumentException e) {
        throw file.error("%s:%s: %s".formatted(file.path(), i + 1, e.getMessage()));
      }
    }
    if (tokens.isEmpty()) {
      throw file.error("there is no token; write one on each line");
    }
    return tokens;
  }

  private static void add(List<String> words, Map<String, Caller> tokens) {
    if (!words.getFirst().matches("[!-~]+") || (words.size() != 1 && words.size() != 3)) {
      throw new IllegalArgumentException(
          "a token must be printable ASCII without spaces; only a project and a role may follow it");
    }
    Caller caller =
        words.size() == 1
            ? Caller.ADMINISTRATOR
            : new Caller(project(words.get(1)), role(words.get(2)));
    if (!tokens.computeIfAbsent(words.getFirst(), _ -> caller).equals(caller)) {
      throw new IllegalArgumentException(
          "an earlier line gives this token another project or role");
    }
  }

  private static String project(String word) {
    return String.valueOf(ValueType.TEXT.check(word));
  }

  private static Caller.Role role(String word) {
    return Arrays.stream(Caller.Role.values())
        .filter(role -> role.name().equalsIgnoreCase(word))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the role, which is the third word, must be admin, member or reader"));
  }
}
