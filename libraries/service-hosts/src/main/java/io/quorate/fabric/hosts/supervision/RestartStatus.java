package io.quorate.fabric.hosts.supervision;

/**
 * What a member knows of the restarts from a server's files.
 *
 * @param base the log offset of the last restart that has ended well, or 0
 * @param failure why this member has given up the last restart, or why its new servers do not
 *     start; empty if neither holds
 */
public record RestartStatus(long base, Stage stage, String failure) {
  public enum Stage {
    NONE,
    /** One server's files are being archived and copied to the other switches. */
    STORING,
    /** Enough switches have stored the saved files, but no server has started from them yet. */
    STARTING
  }
}
