package io.quorate.fabric.fault;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.Fabric;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads and writes fault files ({@code docs/files/fault-file.md}). Thread-safe. */
public final class FaultFile {

  private static final Pattern PLAIN = Pattern.compile("[\\w .+-]+");

  private FaultFile() {}

  /**
   * Reads a fault schedule and checks it against the fabric that it is for.
   *
   * @throws BadFile if the file cannot be read, or anything in it is wrong
   */
  public static FaultSchedule read(Path path, Fabric fabric) {
    return parse(TextFile.read(path), fabric);
  }

  /**
   * Checks a fault schedule that has been read already.
   *
   * @throws BadFile if anything in it is wrong
   */
  public static FaultSchedule parse(TextFile file, Fabric fabric) {
    return new FaultReader(fabric).read(YamlFile.parse(file));
  }

  /** The schedule as YAML, one line a fault; it reads back equal. */
  public static String write(FaultSchedule schedule) {
    if (schedule.faults().isEmpty()) {
      return "faults: []\n";
    }
    StringBuilder out = new StringBuilder("faults:\n");
    for (TimedFault timed : schedule.faults()) {
      out.append("  - {at: ").append(inYaml(timed.begin())).append(", ");
      out.append(timed.fault().kind()).append(": ").append(timed.fault().settings());
      if (timed.until() != null) {
        out.append(", until: ").append(inYaml(timed.end()));
      } else if (timed.durationNs() != 0 && timed.durationNs() != TimedFault.UNTIL_HEALED) {
        out.append(", for: ").append(Units.time(timed.durationNs()));
      }
      out.append("}\n");
    }
    return out.toString();
  }

  /** Quotes a text that has YAML metacharacters. */
  private static String inYaml(String text) {
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "''") + "'";
  }
}
