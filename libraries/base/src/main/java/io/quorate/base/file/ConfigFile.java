package io.quorate.base.file;

import io.quorate.base.text.TextBytes;
import java.nio.file.Path;

/**
 * Reads the configuration files of trunks and nodes. Unlike a fabric's file, such a file names
 * paths, so no character of a value may be replaced by one that looks like it. It may also be a
 * pipe, have YAML tags, which are ignored, and have lists longer than {@link Entry#SIZE_MAX}.
 */
public final class ConfigFile {

  private ConfigFile() {}

  /**
   * Reads a file or pipe. Bytes that are invalid in its encoding become U+FFFD.
   *
   * @throws BadFile if it is missing, unreadable or larger than {@link TextFile#BYTES_MAX}
   */
  public static TextFile read(Path path) {
    TextFile file = TextFile.read(path, TextBytes.Invalid.REPLACED);
    // Concatenated files have a byte-order mark at the start of each.
    return new TextFile(file.name(), file.text().replace("\ufeff", ""));
  }

  /**
   * Parses the file's single document. Indentation by tabs and Markdown fences are repaired only if
   * the text is not YAML as it is.
   *
   * @throws BadFile if it is empty, not YAML, nested too deeply, or has more than one document
   */
  public static Entry parse(TextFile given) {
    // Text pasted from a web page is often indented with no-break spaces.
    TextFile file = new TextFile(given.name(), given.text().replace('\u00a0', ' '));
    try {
      return Entry.lenient(YamlFile.compose(file, file.text()));
    } catch (BadFile asWritten) {
      return Entry.lenient(YamlFile.compose(file, PasteCleanup.layout(file)));
    }
  }
}
