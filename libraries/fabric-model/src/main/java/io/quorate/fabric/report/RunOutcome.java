package io.quorate.fabric.report;

import io.quorate.fabric.scenario.ProgramVersion;

/** The verdict of a report, in order of severity. */
public enum RunOutcome {
  FINE,
  /** Nothing was found wrong, but something could not be checked. */
  UNKNOWN,
  VIOLATION,
  /** Knossos and Quorate's own checker have given different verdicts on one history. */
  BUG;

  /** For a run that differs from its recording: another version may legitimately differ. */
  public static RunOutcome ofDifference(String recordedVersion) {
    return recordedVersion.equals(ProgramVersion.current()) ? VIOLATION : UNKNOWN;
  }

  public RunOutcome worse(RunOutcome other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
