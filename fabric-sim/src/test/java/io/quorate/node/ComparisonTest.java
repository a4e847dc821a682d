package io.quorate.node;

import static io.quorate.node.GroupReport.Comparison.DIFFERENT;
import static io.quorate.node.GroupReport.Comparison.EQUAL;
import static io.quorate.node.GroupReport.Comparison.UNKNOWN;
import static io.quorate.node.Journal.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.GroupReport.Comparison;
import io.quorate.node.RefusedException.Reason;
import io.quorate.paxos.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members compare their states, and no digest can hold one up. */
final class ComparisonTest {

  private static class Digested extends Journal implements DigestedStateMachine {
    @Override
    public LongSupplier freezeDigest() {
      long digest = digest();
      return () -> digest;
    }
  }

  /** Its digest must not be called, and it allows one view at a time. */
  private static final class Streamed extends Journal implements StreamingStateMachine {
    private boolean frozen;

    @Override
    public long digest() {
      throw new AssertionError("the node asked for the digest");
    }

    @Override
    public View freeze() {
      assertThat(frozen).isFalse();
      frozen = true;
      byte[] state = snapshot();
      return new View() {
        @Override
        public void writeTo(OutputStream out) throws IOException {
          out.write(state);
        }

        @Override
        public void release() {
          frozen = false;
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      restore(in.readAllBytes());
    }
  }

  private final VirtualCluster cluster = new VirtualCluster();
  private final List<StateMachine> machines = new ArrayList<>();

  private void found(Supplier<StateMachine> kind) {
    cluster.settings = config -> config.withCompareInterval(Duration.ofSeconds(2));
    cluster.machines =
        () -> {
          machines.add(kind.get());
          return machines.getLast();
        };
    cluster.found();
  }

  /** Commands go on during the rounds, so members are at different slots at any moment. */
  private void runRounds() {
    for (int i = 0; i < 100; i++) {
      cluster.propose(1 + i % 3, "c");
      cluster.run(Duration.ofMillis(80));
    }
  }

  private List<Comparison> comparisonsAt(int id) {
    return cluster.get(cluster.group(id).report()).members().stream()
        .map(GroupReport.Member::comparison)
        .toList();
  }

  private String problemAt(int id) {
    return cluster.group(id).status().problem().orElse("");
  }

  private void assertNoProblems() {
    assertThat(cluster.founders).extracting(this::problemAt).containsOnly("");
  }

  private void assertHasStopped(int id, String majority) {
    assertThat(problemAt(id)).startsWith("its state differs from that of nodes " + majority);
    cluster.refusal(Reason.FAILED, cluster.submit(id, "refused"));
    cluster.refusal(Reason.FAILED, cluster.group(id).read(bytes("")));
    cluster.refusal(Reason.FAILED, cluster.group(id).readLocal(bytes("")));
    cluster.propose(1, "the others go on");
  }

  @Tag("slow")
  @Test
  void aMemberThatDivergesStopsEvenIfItLeadsAnIdleGroup() {
    found(Digested::new);
    runRounds();
    assertThat(comparisonsAt(2)).containsOnly(EQUAL);
    assertNoProblems();

    machines.get(2).apply(bytes("only at node 3"));
    cluster.get(cluster.group(3).transferLeadership(3));
    cluster.get(cluster.group(3).snapshot());
    cluster.run(Duration.ofSeconds(8));
    assertThat(comparisonsAt(2)).containsExactly(EQUAL, EQUAL, DIFFERENT);
    assertThat(problemAt(1)).startsWith("the state of node 3 differs");
    assertHasStopped(3, "[1, 2]");

    cluster.wipe(3);
    cluster.start(3);
    runRounds();
    assertThat(comparisonsAt(1)).containsOnly(EQUAL);
    assertNoProblems();
  }

  static List<Supplier<StateMachine>> otherKinds() {
    return List.of(Journal::new, Streamed::new);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("otherKinds")
  void otherMachinesAreComparedByTheirSnapshots(Supplier<StateMachine> kind) {
    found(kind);
    runRounds();
    assertThat(comparisonsAt(1)).containsOnly(EQUAL);

    machines.get(1).apply(bytes("only at node 2"));
    cluster.run(Duration.ofSeconds(8));
    assertThat(comparisonsAt(1)).containsExactly(EQUAL, DIFFERENT, EQUAL);
    assertThat(problemAt(1)).startsWith("the state of node 2 differs");
    assertHasStopped(2, "[1, 3]");
  }

  @Test
  void aMemberThatHasDivergedStartsAgainOnlyWithoutItsState() {
    found(Journal::new);
    cluster.propose(1, "a");
    machines.get(2).apply(bytes("only at node 3"));
    cluster.get(cluster.group(3).snapshot());
    cluster.run(Duration.ofSeconds(8));
    cluster.crash(3);
    Node node = cluster.open(3, VirtualCluster.address(3));

    assertThatThrownBy(() -> cluster.join(3)).hasMessageContaining("differed from the majority's");

    cluster.get(node.delete(VirtualCluster.GROUP));
    cluster.join(3);
    assertThat(cluster.read(3)).isEqualTo(cluster.read(1));
  }

  @Test
  void withoutAMajorityOfEqualStatesAllReportItAndNoneStops() {
    found(Digested::new);
    machines.get(1).apply(bytes("only at node 2"));
    machines.get(2).apply(bytes("only at node 3"));
    runRounds();

    assertThat(problemAt(1))
        .startsWith("the state of this member differs from that of nodes [2, 3]");
  }

  @Test
  void snapshotsAndComparisonsShareTheOneView() {
    found(Streamed::new);
    cluster.backgroundNs = Duration.ofSeconds(3).toNanos();
    cluster.run(Duration.ofSeconds(4));
    for (int i = 0; i < 3; i++) {
      cluster.get(cluster.group(1).snapshot());
    }

    assertThat(comparisonsAt(1)).containsOnly(EQUAL);
  }

  @Test
  void digestsOfAnotherVersionAreNotCompared() {
    found(Digested::new);
    runRounds();
    cluster.crash(3);
    cluster.machines =
        () ->
            new Digested() {
              @Override
              public long digest() {
                return ~super.digest();
              }

              @Override
              public int digestVersion() {
                return 1;
              }
            };
    cluster.start(3);
    runRounds();

    assertThat(comparisonsAt(1)).containsExactly(EQUAL, EQUAL, UNKNOWN);
    assertNoProblems();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDigestThatThrowsStopsNothing(boolean inBackground) {
    found(() ->
        new Digested() {
          @Override
          public long digest() {
            throw new StackOverflowError();
          }

          @Override
          public LongSupplier freezeDigest() {
            return inBackground ? this::digest : super.freezeDigest();
          }
        });
    runRounds();

    assertThat(comparisonsAt(1)).containsOnly(UNKNOWN);
    assertNoProblems();
  }

  @Test
  void aSlowDigestHoldsUpNoCommandAndIsRarelyComputed() {
    AtomicInteger digests = new AtomicInteger();
    found(() ->
        new Digested() {
          @Override
          public LongSupplier freezeDigest() {
            digests.incrementAndGet();
            return super.freezeDigest();
          }
        });
    cluster.backgroundNs = Duration.ofSeconds(5).toNanos();
    cluster.runUntil(() -> digests.get() == 3);

    assertThat(cluster.time(cluster.submit(2, "a"))).isLessThan(Duration.ofMillis(10));
    cluster.run(Duration.ofSeconds(60));
    assertThat(digests).hasValue(3);
  }

  @Test
  void nothingIsComparedInAnOlderFormatOrWithoutAnInterval() {
    for (int format : List.of(2, 3)) {
      VirtualCluster other = new VirtualCluster();
      other.settings =
          config -> config.withFormat(format).withCompareInterval(Duration.ofSeconds(3 - format));
      other.found();
      other.run(Duration.ofSeconds(5));

      assertThat(other.get(other.group(2).report()).chosenSlot()).isZero();
    }
  }
}
