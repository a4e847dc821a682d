package io.quorate.ovs.server;

import org.jspecify.annotations.Nullable;

/**
 * The user's settings for saving and reusing the files in a server's data folder.
 *
 * @param holdData true if a new server can start from the files after a flush and a shutdown
 * @param flush shell command that makes a running server write its data to the files; null for none
 * @param shutDown shell command that shuts a server down cleanly; null for none
 * @param restartAt when a restart may shorten the log: HH:MM, {@link #NEVER}, or null for any time
 */
public record OwnFiles(
    boolean holdData,
    @Nullable String flush,
    @Nullable String shutDown,
    @Nullable String restartAt) {
  public static final OwnFiles UNKNOWN = new OwnFiles(false, null, null, null);

  public static final String NEVER = "never";
}
