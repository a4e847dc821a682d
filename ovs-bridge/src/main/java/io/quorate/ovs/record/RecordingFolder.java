package io.quorate.ovs.record;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/** The folder with the recordings of a fabric's switches, which give their room to the logs. */
public record RecordingFolder(Path path) {

  private static final String RECORDING = ".inputs";

  /** An empty file beside a recording that has ended early, or was deleted. */
  private static final String CUT = ".cut";

  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** From now on, deletes the recordings whenever the file system has less free room than this. */
  public void deleteBelow(long freeBytes) {
    Thread.ofPlatform().daemon().name("recordings").start(() -> watch(freeBytes));
  }

  private void watch(long freeBytes) {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        if (path.toFile().getUsableSpace() < freeBytes) {
          deleteAll();
        }
      }
    } catch (InterruptedException _) {
      // The process ends.
    }
  }

  /** Also deletes those of other processes, which may have ended or be paused. */
  void deleteAll() {
    try {
      for (Path each : named(RECORDING)) {
        // The room of a deleted file stays taken while its writer has it open.
        FileChannel.open(each, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)
            .close();
        Files.deleteIfExists(each);
        markCut(each);
      }
    } catch (IOException _) {
      // Another process is deleting them too. The next look finds what is left.
    }
  }

  /** Notes that this recording lacks inputs, if there is room for the note. */
  public static void markCut(Path recording) {
    try {
      Files.write(Path.of(recording + CUT), new byte[0]);
    } catch (IOException _) {
      // The switch's log has the reason too.
    }
  }

  /** The number of recordings that have ended early, or were deleted. */
  public int cut() {
    return UncheckedIo.get(() -> named(CUT)).size();
  }

  private List<Path> named(String end) throws IOException {
    return FileTrees.list(path).stream().filter(each -> each.toString().endsWith(end)).toList();
  }
}
