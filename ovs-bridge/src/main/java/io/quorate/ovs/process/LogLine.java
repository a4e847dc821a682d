package io.quorate.ovs.process;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;

/** The form of a line in the log of a child process. */
public final class LogLine {

  private LogLine() {}

  /** The text after the time of day. */
  public static String of(String text) {
    return LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + text;
  }
}
