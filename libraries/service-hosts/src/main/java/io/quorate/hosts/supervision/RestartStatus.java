package io.quorate.hosts.supervision;

/**
 * What a member knows about restarts of all servers from a copy of one server's data files.
 *
 * @param base the log offset of the last successful restart, or 0
 * @param failure why this member has cancelled the last restart, or why its new servers do not
 *     start; empty if neither has happened
 */
public record RestartStatus(long base, Stage stage, String failure) {
  public enum Stage {
    NONE,
    /** The log takes no requests, because this member has got {@code RestartOrder.PAUSE}. */
    PAUSED,
    /** One server's files are being archived and copied to the other switches. */
    STORING,
    /** Enough switches have stored the saved files, but no server has started from them yet. */
    STARTING
  }
}
