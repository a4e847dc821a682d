package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.log.MemoryDisk;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node starts from an older copy of its disk, or from the disk of another group. */
final class WrongDisksTest {

  private final VirtualCluster cluster = new VirtualCluster();

  @BeforeEach
  void found() {
    cluster.found();
  }

  private String problem(int id) {
    return cluster.group(id).status().problem().orElse("");
  }

  private MemoryDisk foreignDisk(int id) {
    VirtualCluster other = new VirtualCluster(cluster);
    other.found();
    other.founders.forEach(other::crash);
    return other.disk(id);
  }

  @Test
  void anOlderCopyRefusesASnapshotAndKeepsItsAdvice() {
    MemoryDisk old = cluster.disk(3).copy();
    cluster.propose(3, "a");
    cluster.run(Duration.ofSeconds(1));
    cluster.restartWith(3, old);
    cluster.runUntil(() -> problem(3).contains("older copy"));

    assertThat(cluster.refusal(Reason.FAILED, cluster.group(3).snapshot()))
        .hasMessageContaining("older copy");
    assertThat(problem(3)).contains("older copy");
  }

  /** Stops node 3, and returns a copy of its disk that only node 1 knows to be old. */
  private MemoryDisk olderCopyThatNeedsASnapshot() {
    cluster.propose(3, "a");
    MemoryDisk old = cluster.disk(3).copy();
    cluster.propose(3, "b".repeat(50_000));
    cluster.run(Duration.ofSeconds(1));
    cluster.crash(3);
    // Node 2 forgets what node 3 has said, and can offer only a snapshot.
    cluster.get(cluster.group(2).snapshot());
    cluster.restartWith(2, cluster.disk(2));
    return old;
  }

  @Test
  void aReturningNodeStoresNoSnapshotBeforeItsLogIsCompared() throws IOException {
    MemoryDisk old = olderCopyThatNeedsASnapshot();
    AtomicBoolean isOffered = new AtomicBoolean();
    cluster.loss =
        (_, to, frame) -> {
          isOffered.compareAndSet(false, frame instanceof NodeFrame.SnapshotOffer);
          return to == 3
              && frame instanceof NodeFrame.Paxos(Envelope envelope)
              && (envelope.message() instanceof Message.Recovered
                  || envelope.message() instanceof Message.Chosen);
        };
    cluster.restartWith(1, cluster.disk(1));

    cluster.restartWith(3, old);
    cluster.runUntil(isOffered::get);
    cluster.run(Duration.ofSeconds(5));
    assertThat(old.snapshots().names()).isEmpty();

    cluster.loss = (_, _, _) -> false;
    assertThat(cluster.propose(3, "c")).isEqualTo("3");
  }

  @Test
  void anOlderCopyThatIsFoundOutDuringARestoreKeepsItsAdvice() {
    MemoryDisk old = olderCopyThatNeedsASnapshot();
    List<byte[]> late = new ArrayList<>();
    cluster.transport(1).onLoss = late::add;
    cluster.loss = (from, to, _) -> from == 1 && to == 3;
    cluster.restartWith(3, old);
    cluster.runUntil(() -> !UncheckedIo.get(() -> old.snapshots().names()).isEmpty());

    List.copyOf(late).forEach(each -> cluster.inject(1, 3, each));
    cluster.run(Duration.ofSeconds(5));

    assertThat(problem(3)).contains("older copy");
  }

  @Test
  void anOlderCopyStoresNoDownloadOnceItIsFoundOut() throws IOException {
    MemoryDisk old = olderCopyThatNeedsASnapshot();
    AtomicBoolean isFetching = new AtomicBoolean();
    cluster.loss =
        (from, to, frame) -> {
          boolean isChunk = frame instanceof NodeFrame.SnapshotChunk;
          isFetching.compareAndSet(false, isChunk);
          return isChunk || (from == 1 && to == 3 && !isFetching.get());
        };
    cluster.restartWith(3, old);
    cluster.runUntil(() -> problem(3).contains("older copy"));

    cluster.loss = (_, _, _) -> false;
    cluster.run(Duration.ofSeconds(10));

    assertThat(isFetching).isTrue();
    assertThat(old.snapshots().names()).isEmpty();
    assertThat(problem(3)).contains("older copy");
  }

  @Test
  void aDiskThatIsKnownToBeForeignIsNotPassedOnToAnEmptyNode() {
    cluster.propose(1, "a");
    MemoryDisk own = cluster.disk(3);
    cluster.restartWith(3, foreignDisk(3));
    cluster.run(Duration.ofSeconds(5));
    cluster.crash(1);
    cluster.wipe(2);
    cluster.start(2);
    cluster.run(Duration.ofSeconds(5));

    cluster.restartWith(3, own);
    cluster.start(1);
    cluster.runUntil(() -> cluster.group(2).status().leader() != 0);

    assertThat(cluster.propose(2, "b")).isEqualTo("2");
  }

  @Test
  void anEmptyNodeThatHasMetOnlyAForeignDiskReportsTheMismatchLater() {
    MemoryDisk own = cluster.disk(3);
    cluster.crash(1);
    cluster.wipe(2);
    cluster.restartWith(3, foreignDisk(3));
    cluster.start(2);
    cluster.runUntil(() -> problem(2).contains("has lost its disk"));

    cluster.restartWith(3, own);
    cluster.start(1);
    cluster.run(Duration.ofSeconds(20));

    assertThat(problem(2)).contains("belongs to another group");
  }
}
