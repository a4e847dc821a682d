package io.quorate.store;

import io.quorate.node.NodeConfig;
import io.quorate.store.transfer.StoreContents;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A store that was founded from a backup. It has the backup's keys, leases and users, and continues
 * at a revision that no client has seen, so that every older watch ends as compacted.
 *
 * @param revision the store's first: beyond all that it had before, and below 10^13 unless those
 *     were not
 * @param keys how many it has
 * @param token what founders on other machines need; not a secret
 */
public record RestoredStore(long revision, long keys, String token) {

  /**
   * Founds a store in the data directories of members that are not running. Blocks. If a file or a
   * directory cannot be used, it throws an unchecked exception whose message says why.
   *
   * @param backup written by {@code etcdctl snapshot save} or {@code quorate node backup}
   * @param members the founder with the lowest id, and any others whose directories are at hand
   */
  public static RestoredStore from(Path backup, List<StoreConfig> members) {
    return restore(backup, members, null);
  }

  /** As {@link #from(Path, List)}, at further founders of a store that it has begun. */
  public static RestoredStore from(Path backup, List<StoreConfig> members, String token) {
    return restore(backup, members, Objects.requireNonNull(token));
  }

  private static RestoredStore restore(
      Path backup, List<StoreConfig> members, @Nullable String token) {
    List<NodeConfig> nodes = members.stream().map(RestoredStore::node).toList();
    StoreContents contents = StoreContents.read(backup);
    StoreContents.Founded founded = contents.found(nodes, token);
    return new RestoredStore(founded.revision(), contents.keys(), founded.token());
  }

  private static NodeConfig node(StoreConfig member) {
    return member
        .node()
        .orElseThrow(
            () -> new IllegalArgumentException("a temporary store has no directory to restore to"));
  }
}
