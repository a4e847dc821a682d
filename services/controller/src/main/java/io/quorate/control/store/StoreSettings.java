package io.quorate.control.store;

import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.TextFile;
import io.quorate.trunk.config.ConfigValue;
import java.util.List;

/** Reads the settings that kinds of stores have in common. */
public final class StoreSettings {

  private StoreSettings() {}

  /** The list under {@code endpoints}, which must not be empty. */
  public static List<String> endpoints(ConfigValue settings) {
    ConfigValue given = settings.get("endpoints");
    List<String> endpoints = given.list().stream().map(ConfigValue::text).toList();
    if (endpoints.isEmpty()) {
      throw given.error("give at least one address, like 127.0.0.1:2379");
    }
    return endpoints;
  }

  /** The one line of a file. */
  public static String password(ConfigValue file) {
    List<String> lines = lines(file);
    if (lines.size() != 1) {
      throw file.error(file.path() + " must have one line, with the password");
    }
    return lines.getFirst();
  }

  /** The lines of a file that are not blank, without the spaces around them. */
  public static List<String> lines(ConfigValue file) {
    try {
      return TextFile.read(file.path())
          .text()
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty())
          .toList();
    } catch (BadFile e) {
      throw file.error(String.valueOf(e.getMessage()));
    }
  }
}
