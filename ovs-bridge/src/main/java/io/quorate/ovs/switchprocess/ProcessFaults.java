package io.quorate.ovs.switchprocess;

import io.quorate.node.log.WriteAheadLog;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The active faults of a switch process, stored in a file so that they survive its restart. {@code
 * diskTimes} multiplies the time of a sync, {@code clockRate} the rate of ticks.
 */
public record ProcessFaults(
    boolean diskFull, long diskTimes, double clockRate, boolean controllerCut) {

  static final ProcessFaults NONE = new ProcessFaults(false, 1, 1, false);

  /** Limit for overlapping faults combined. */
  private static final long DISK_TIMES_MAX = 1_000_000;

  /** Keeps the rate finite, as JSON requires. */
  private static final double CLOCK_MOST = 100;

  public ProcessFaults {
    diskTimes = Math.clamp(diskTimes, 1, DISK_TIMES_MAX);
    clockRate = Math.clamp(clockRate, 1 / CLOCK_MOST, CLOCK_MOST);
  }

  static ProcessFaults read(Path file) {
    return SettingsFile.read(
        file,
        NONE,
        fields ->
            new ProcessFaults(
                fields.flag("disk-full"),
                fields.number("disk-times"),
                fields.fraction("clock-rate"),
                fields.flag("controller-cut")));
  }

  public void write(Path file) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("disk-full", diskFull);
    fields.put("disk-times", diskTimes);
    fields.put("clock-rate", clockRate);
    fields.put("controller-cut", controllerCut);
    SettingsFile.write(file, fields);
  }

  boolean strikeTheDisk() {
    return diskFull || diskTimes > 1;
  }

  void on(@Nullable WriteAheadLog log) {
    if (log != null) {
      log.fill(diskFull);
      log.slow(diskTimes);
    }
  }
}
