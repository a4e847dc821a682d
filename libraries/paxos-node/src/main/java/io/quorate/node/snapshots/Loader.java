package io.quorate.node.snapshots;

import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Rebuilds a group's state from the disk: restores the snapshot in the background, and then applies
 * the later slots of the log, in slices so that other groups keep running.
 */
public final class Loader {

  /**
   * What a member starts from.
   *
   * @param records the replica's records from its last checkpoint on
   * @param logBytes the size of the values that the log holds
   */
  public record Loaded(
      GroupMetadata metadata,
      GroupIdentity identity,
      ReplicatedState state,
      RecentValues recent,
      Recovered records,
      Optional<SnapshotFile.Restored> snapshot,
      long logBytes) {}

  private static final int SLICE_BYTES = 256 << 10;

  private final GroupContext group;
  private final GroupMetadata metadata;
  private final GroupIdentity identity;
  private final Consumer<Loaded> onLoaded;
  private final ReplicatedState state;
  private final RecentValues recent;
  private final LogReplay log;
  private Optional<SnapshotFile.Restored> snapshot = Optional.empty();

  public Loader(
      GroupContext group, GroupMetadata metadata, RecentValues recent, Consumer<Loaded> onLoaded) {
    this.group = group;
    this.metadata = metadata;
    this.identity = Objects.requireNonNull(metadata.identity());
    this.onLoaded = onLoaded;
    this.state = new ReplicatedState(group.machine(), identity, group.node().config().format());
    this.recent = recent;
    this.log = new LogReplay(state, recent::add);
  }

  public void start(Iterator<StoreRecord> records) {
    group.setClusterId(identity.clusterId());
    SnapshotFile.restore(
        group,
        found -> {
          snapshot = found;
          found.ifPresent(each -> state.restore(each.header().slot(), each.header().groupState()));
          recent.restartAt(state.nextSlot());
          replaySlice(records);
        });
  }

  private void replaySlice(Iterator<StoreRecord> records) {
    long end = log.logBytes() + SLICE_BYTES;
    while (records.hasNext()) {
      if (log.logBytes() >= end) {
        group.later(() -> replaySlice(records));
        return;
      }
      log.replay(records.next());
    }
    onLoaded.accept(
        new Loaded(metadata, identity, state, recent, log.records(), snapshot, log.logBytes()));
  }
}
