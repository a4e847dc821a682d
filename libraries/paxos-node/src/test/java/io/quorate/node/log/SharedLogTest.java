package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.StoreRecord;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SharedLogTest {

  private static final Ballot BALLOT = new Ballot(1, 1);
  private static final int SLACK_BYTES = 1 << 14;

  private final ArrayDeque<Runnable> completions = new ArrayDeque<>();
  private final List<String> failures = new ArrayList<>();
  private final MemoryDisk disk = new MemoryDisk(completions::add);
  private SharedLog log = SharedLog.open(disk, failures::add, SLACK_BYTES);

  static StoreRecord vote(long slot, int bytes) {
    byte[] command = new byte[bytes];
    new SplittableRandom(slot).nextBytes(command);
    return new StoreRecord.Voted(BALLOT, slot, Value.of(7, 1, command));
  }

  static StoreRecord checkpoint(long slot) {
    return new StoreRecord.Checkpoint(1, BALLOT, slot, 0, new byte[] {1, 2, 3}, List.of());
  }

  static List<StoreRecord> replay(GroupLog group) {
    List<StoreRecord> records = new ArrayList<>();
    group.replay().forEachRemaining(records::add);
    return records;
  }

  private void sync() {
    log.sync();
    for (int syncs = 0; !completions.isEmpty(); syncs++) {
      assertThat(syncs).as("compaction ends").isLessThan(100_000);
      completions.remove().run();
    }
  }

  private void restart() {
    disk.crash(new Random(1));
    log = SharedLog.open(disk, failures::add, SLACK_BYTES);
  }

  @Test
  void groupsShareOneSyncAndLaterWritesWaitForTheNext() {
    List<String> told = new ArrayList<>();
    for (String name : List.of("a", "b")) {
      GroupLog group = log.group(name);
      group.onDurable(() -> told.add(name + group.durable()));
      group.append(vote(0, 8));
    }
    log.sync();
    assertThat(log.group("a").append(vote(1, 8))).isEqualTo(2);
    log.sync();
    assertThat(completions).hasSize(1);
    assertThat(told).isEmpty();

    completions.remove().run();
    assertThat(told).containsExactly("a1", "b1");
    completions.remove().run();
    assertThat(told).containsExactly("a1", "b1", "a2");
    assertThat(completions).isEmpty();
    assertThat(log.unsyncedBytes()).isZero();
  }

  @Tag("slow")
  @Test
  void idleGroupsDoNotKeepTheLogLong() {
    for (int i = 0; i < 1_000; i++) {
      log.group("idle" + i).append(vote(i, 8));
    }
    sync();
    long idleBytes = log.sizeBytes();
    assertThat(idleBytes).isLessThan(1_000 * 120);
    for (int i = 0; i < 1_000; i++) {
      log.group("busy").append(vote(i, 4_000));
      log.group("busy").release(log.group("busy").append(checkpoint(i)));
      sync();
      assertThat(log.sizeBytes()).isLessThan(2 * idleBytes + 2 * SLACK_BYTES);
    }
    assertThat(disk.end()).as("all bytes written").isLessThan(2 * 1_000 * 4_200);

    restart();
    for (int i = 0; i < 1_000; i++) {
      assertThat(replay(log.group("idle" + i))).containsExactly(vote(i, 8));
    }
  }

  @Test
  void aDroppedGroupFreesItsSpaceAndItsName() {
    log.group("kept").append(vote(0, 8));
    GroupLog dropped = log.group("a");
    dropped.putMetadata(new byte[] {1});
    dropped.append(vote(0, 1 << 20));
    sync();
    dropped.drop();
    log.group("a").append(vote(5, 8));
    sync();

    assertThat(log.sizeBytes()).isLessThan(1_000);
    assertThatThrownBy(() -> dropped.append(vote(1, 8))).hasMessageContaining("dropped");
    restart();
    assertThat(log.groups()).containsExactly("a", "kept");
    assertThat(log.group("a").metadata()).isEmpty();
    assertThat(replay(log.group("a"))).containsExactly(vote(5, 8));
  }

  @Test
  void aSecondReplicaRecoversWhatTheFirstWrote() {
    GroupLog group = log.group("a");
    assertThat(replay(group)).isEmpty();
    group.append(vote(0, 8));
    assertThat(replay(group)).containsExactly(vote(0, 8));
  }

  @Test
  void aReplayFollowsRecordsThatCompactionMoves() {
    for (int i = 0; i < 50; i++) {
      log.group("a").append(vote(i, 100));
      sync();
    }
    restart();
    var cursor = log.group("a").replay();
    GroupLog busy = log.group("busy");
    for (int i = 0; i < 50; i++) {
      assertThat(cursor.next()).isEqualTo(vote(i, 100));
      busy.append(vote(i, 4_000));
      busy.release(busy.append(checkpoint(i)));
      sync();
    }
    assertThat(cursor).isExhausted();
    assertThat(disk.start()).isGreaterThan(100_000);
  }

  @Test
  void aFullDiskIsReportedOnceAndNothingLaterBecomesDurable() {
    GroupLog group = log.group("a");
    group.append(vote(0, 8));
    sync();
    disk.fill(true);
    group.append(vote(1, 8));
    sync();
    disk.fill(false);
    group.append(vote(2, 8));
    sync();

    assertThat(failures).singleElement().asString().contains("no room");
    assertThat(group.durable()).isOne();
    restart();
    assertThat(replay(log.group("a"))).containsExactly(vote(0, 8));
  }

  private byte[] oneBlock() {
    log.group("a").append(checkpoint(0));
    log.group("a").putMetadata(new byte[3]);
    log.group("b").append(vote(0, 8));
    log.group("c").drop();
    sync();
    return disk.read(0, disk.end());
  }

  private SharedLog open(byte[] content, boolean knownDurable) {
    MemoryDisk other = new MemoryDisk(completions::add);
    other.append(content, content.length);
    if (knownDurable) {
      other.close();
    }
    return SharedLog.open(other, failures::add);
  }

  @Test
  void aChangedByteIsDamageIfItWasDurableAndATornEndOtherwise() {
    int length = oneBlock().length;
    log.group("a").append(vote(1, 8));
    sync();
    for (int at = 0; at < length; at++) {
      byte[] both = disk.read(0, disk.end());
      both[at] ^= 4;
      byte[] first = Arrays.copyOf(both, length);

      assertThatThrownBy(() -> open(both, false)).hasMessageContaining("damaged at byte 0");
      assertThatThrownBy(() -> open(first, true)).hasMessageContaining("damaged at byte 0");
      assertThat(open(first, false).groups()).isEmpty();
    }
  }

  @Test
  void malformedEntriesWithARightChecksumAreReadOrRefused() {
    byte[] valid = oneBlock();
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 2_000; i++) {
      ByteBuffer block = ByteBuffer.wrap(valid.clone());
      block.put(random.nextInt(BlockWriter.HEADER_BYTES, valid.length), (byte) random.nextInt());
      block.putInt(0, BlockWriter.checksum(0, 0, block));
      try {
        SharedLog opened = open(block.array(), true);
        opened.groups().forEach(name -> replay(opened.group(name)));
      } catch (BadFile | UncheckedIOException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(500, 1_999);
  }
}
