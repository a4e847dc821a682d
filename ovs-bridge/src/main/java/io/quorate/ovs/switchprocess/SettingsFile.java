package io.quorate.ovs.switchprocess;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/** A JSON file with settings that switch processes read at their start and on request. */
final class SettingsFile {

  private SettingsFile() {}

  static <T> T read(Path file, T otherwise, Function<JsonObject, T> reader) {
    try {
      return Files.exists(file) ? reader.apply(JsonText.read(file)) : otherwise;
    } catch (IOException | IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + e.getMessage(), "delete it");
    }
  }

  /** Writes the file, whole or not at all. */
  static void write(Path file, Map<String, Object> fields) {
    try {
      Files.createDirectories(file.getParent());
      JsonText.write(file, fields);
    } catch (IOException e) {
      throw BadFile.whole(
          file.toString(), "cannot be written: " + e.getMessage(), "check that the disk has room");
    }
  }
}
