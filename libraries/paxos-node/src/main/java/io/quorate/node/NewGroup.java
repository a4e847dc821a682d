package io.quorate.node;

import java.util.List;

/**
 * A group that was founded from a backup, or from a survivor's data directory.
 *
 * @param source what it begins with
 * @param clusterId its new cluster id, which keeps the old group's members out
 * @param founders its first voters, ascending
 * @param token lets {@link Backup#restore(java.io.InputStream, List, String)} make the other
 *     founders' directories; not a secret
 */
public record NewGroup(Backup source, int clusterId, List<Integer> founders, String token) {

  public NewGroup {
    founders = List.copyOf(founders);
  }
}
