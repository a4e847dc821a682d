package io.quorate.trunk.udp;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.ConfigValue;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Applies the changes of a file to a running relay. */
public final class ConfigReloader {

  private final Path file;
  private final Consumer<String> log;
  private String applied;
  private String previous;

  /** Notes the file's content, so create it before the relay reads the file. */
  public ConfigReloader(Path file, Consumer<String> log) {
    this.file = file;
    this.log = log;
    applied = readOr("");
    previous = applied;
  }

  /**
   * Applies new content once two calls in a row have seen it, since an editor may still be writing.
   */
  public void poll(UdpRelay relay) {
    String text = readOr(applied);
    if (text.equals(previous) && !text.equals(applied)) {
      applied = text;
      try {
        relay.update(RelayConfig.from(ConfigValue.parse(file.toString(), text)));
        log.accept("reloaded " + file);
      } catch (ConfigException | IllegalArgumentException | UncheckedIOException e) {
        log.accept("not reloaded: " + e.getMessage());
      }
    }
    previous = text;
  }

  /**
   * A pipe can be read only once, and a file is missing for a moment while some editors save it.
   */
  private String readOr(String otherwise) {
    try {
      return Files.isRegularFile(file) ? TextFile.readAny(file).text() : otherwise;
    } catch (BadFile e) {
      return otherwise;
    }
  }
}
