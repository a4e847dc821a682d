package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.peers.NodeFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Listeners, barriers and frozen views show a member's state without holding it up. */
final class WatchingTest {

  /** Answers "large" and "fail" from a frozen view. */
  private static final class FrozenJournal extends Journal implements FrozenQueryMachine {
    int viewsQueried;

    @Override
    public Optional<Supplier<byte[]>> freezeQuery(byte[] question) {
      byte[] frozen = query(question);
      return switch (text(question)) {
        case "large" ->
            Optional.of(() -> {
              viewsQueried++;
              return frozen;
            });
        case "fail" ->
            Optional.of(() -> {
              throw new StackOverflowError();
            });
        default -> Optional.empty();
      };
    }
  }

  private final VirtualCluster cluster = new VirtualCluster();

  @Test
  void aRemovedListenerIsNotCalledAgain() {
    cluster.found();
    List<Integer> kept = new ArrayList<>();
    List<Integer> removed = new ArrayList<>();
    cluster.group(3).onChange(status -> kept.add(status.leader()));
    Registration registration = cluster.group(3).listen(status -> removed.add(status.leader()));
    cluster.group(3).listen(_ -> removed.add(-1)).close();
    cluster.runUntil(() -> !removed.isEmpty());
    registration.close();
    cluster.get(cluster.group(3).transferLeadership(2));
    cluster.runUntil(() -> kept.contains(2));

    assertThat(removed).containsExactly(1);
  }

  @Test
  void appliedSlotsAreToldInOrderAndAlsoAfterASnapshot() {
    cluster.settings = config -> config.withSnapshotAfterBytes(512);
    cluster.found();
    List<Long> told = new ArrayList<>();
    Registration registration = cluster.group(3).onApplied(told::add);
    cluster.propose(1, "first");
    cluster.runUntil(() -> told.contains(1L));
    cluster.loss = (from, to, _) -> from == 3 || to == 3;
    for (int i = 0; i < 600; i++) {
      cluster.propose(1, "c" + i);
    }
    cluster.get(cluster.group(1).snapshot());
    cluster.get(cluster.group(2).snapshot());
    cluster.loss = (_, _, _) -> false;
    cluster.runUntil(() -> told.contains(601L));
    registration.close();
    cluster.propose(3, "unseen");
    cluster.run(Duration.ofSeconds(1));

    assertThat(told).containsExactly(0L, 1L, 601L);
  }

  @Test
  void aBarrierWaitsForWhatWasAnsweredElsewhereAndWritesNothing() {
    cluster.found();
    cluster.loss = (_, to, frame) -> to == 3 && frame instanceof NodeFrame.Paxos;
    cluster.propose(1, "a");
    CompletableFuture<Void> barrier = cluster.group(3).barrier();
    cluster.run(Duration.ofMillis(300));
    assertThat(barrier).isNotDone();

    cluster.loss = (_, _, _) -> false;
    cluster.get(barrier);
    assertThat(cluster.readLocal(3)).isEqualTo("a");
    assertThat(cluster.get(cluster.group(1).report()).chosenSlot()).isOne();
  }

  @Test
  void aLeaderThatIsCutOffPassesNoBarrier() {
    cluster.found();
    cluster.loss = (from, to, _) -> from == 1 || to == 1;

    assertThatThrownBy(() -> cluster.get(cluster.group(1).barrier()))
        .hasCauseInstanceOf(RefusedException.class);
  }

  @Test
  void commandsGoOnWhileAFrozenViewIsQueried() {
    cluster.machines = FrozenJournal::new;
    cluster.found();
    cluster.propose(1, "before");
    cluster.backgroundNs = Duration.ofSeconds(5).toNanos();
    CompletableFuture<byte[]> large = cluster.group(2).read(bytes("large"));
    cluster.run(Duration.ofMillis(100));
    cluster.propose(2, "after");

    assertThat(cluster.read(2)).isEqualTo("before after");
    assertThat(large).isNotDone();
    assertThat(text(cluster.get(large))).isEqualTo("before");
  }

  @Test
  void aViewThatThrowsOrComesTooLateFailsOnlyItsRequest() {
    FrozenJournal machine = new FrozenJournal();
    cluster.founders = List.of(1);
    cluster.machines = () -> machine;
    cluster.found();
    cluster.refusal(Reason.FAILED, cluster.group(1).readLocal(bytes("fail")));
    cluster.backgroundNs = Duration.ofSeconds(2).toNanos();
    cluster.refusal(Reason.TIMED_OUT, cluster.group(1).read(bytes("large"), Duration.ofSeconds(1)));
    cluster.run(Duration.ofSeconds(2));

    assertThat(machine.viewsQueried).isZero();
    assertThat(cluster.propose(1, "a")).isEqualTo("1");
  }
}
