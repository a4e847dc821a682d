package io.quorate.ovs.server;

import org.jspecify.annotations.Nullable;

/**
 * What the user has said about the files in a server's own folder.
 *
 * @param holdData true if a new server can start from those files, after the two commands
 * @param suitBackups true if a copy of a running server's files, after the flush, is known to have
 *     all data
 * @param flush shell command that makes a running server write its data to the files; null for none
 * @param shutDown shell command that ends a server in order; null for none
 */
public record OwnFiles(
    boolean holdData, boolean suitBackups, @Nullable String flush, @Nullable String shutDown) {
  public static final OwnFiles UNKNOWN = new OwnFiles(false, false, null, null);
}
