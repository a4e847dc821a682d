package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.hosts.driver.HostEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps an instance's {@link HostNotes} in a file, for the next life of its process. */
final class HostNotebook {

  private static final long COUNT_EVERY_NS = 1_000_000_000;

  private final Path file;
  private final Consumer<String> logger;

  /** Holds the counts of earlier lives only. */
  private HostNotes notes;

  private HostNotes written;
  private boolean hasNews;
  private boolean hasFailed;
  private long countedNs = System.nanoTime();

  HostNotebook(Path file, Consumer<String> logger) {
    this.file = file;
    this.logger = logger;
    this.notes = read(file, logger);
    this.written = notes;
  }

  static HostNotes read(Path file, Consumer<String> logger) {
    try {
      return Files.exists(file)
          ? JsonRecords.of(HostNotes.class, JsonText.read(file))
          : HostNotes.NONE;
    } catch (IOException | IllegalArgumentException e) {
      logger.accept("the earlier events of hosts are lost: " + file + ": " + e.getMessage());
      return HostNotes.NONE;
    }
  }

  void note(HostEvent event) {
    logger.accept(event.text());
    event.dump().forEach(logger);
    notes = notes.with(System.nanoTime(), event);
    hasNews = true;
  }

  /** {@code counts} are those of this life. */
  HostNotes notes(Map<String, Long> counts) {
    return notes.plus(new HostNotes(List.of(), counts));
  }

  /** Events are due at once, and counts every second. */
  boolean isDue(long nowNs) {
    return hasNews || nowNs - countedNs > COUNT_EVERY_NS;
  }

  void write(Map<String, Long> counts) {
    hasNews = false;
    countedNs = System.nanoTime();
    HostNotes now = notes(counts);
    if (now.equals(written)) {
      return;
    }
    try {
      AtomicFile.replace(file, JsonText.write(now));
      written = now;
    } catch (IOException e) {
      if (!hasFailed) {
        logger.accept("cannot write " + file + ": " + e.getMessage());
      }
      hasFailed = true;
    }
  }
}
