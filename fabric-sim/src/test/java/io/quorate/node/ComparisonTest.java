package io.quorate.node;

import static io.quorate.node.GroupReport.Comparison.DIFFERENT;
import static io.quorate.node.GroupReport.Comparison.EQUAL;
import static io.quorate.node.GroupReport.Comparison.UNKNOWN;
import static io.quorate.node.Journal.bytes;
import static java.util.stream.Collectors.joining;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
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

  /** A map whose snapshots depend on its capacity. A line "key=value" puts, and "key" removes. */
  abstract static class Hashed {
    final Map<String, String> map = new HashMap<>();

    public byte[] apply(byte[] lines) {
      for (String line : Journal.text(lines).lines().toList()) {
        String[] pair = line.split("=", 2);
        map.compute(pair[0], (_, _) -> pair.length == 2 ? pair[1] : null);
      }
      return bytes("ok");
    }

    public byte[] query(byte[] key) {
      return bytes(String.valueOf(map.get(Journal.text(key))));
    }

    public byte[] snapshot() {
      return bytes(map.entrySet().stream().map(entry -> entry + "\n").collect(joining()));
    }

    public void restore(byte[] snapshot) {
      map.clear();
      apply(snapshot);
    }
  }

  private static final class Dictionary extends Hashed implements StateMachine {
    @Override
    public long digest() {
      return map.hashCode();
    }
  }

  private static final class DigestedStream extends Streamed {
    @Override
    public long digest() {
      return map.hashCode();
    }
  }

  /** It has no digest, and allows one view at a time. */
  private static class Streamed extends Hashed implements StreamingStateMachine {
    private boolean frozen;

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
    return List.of(Dictionary::new, DigestedStream::new);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("otherKinds")
  void otherMachinesAreComparedByTheirDigests(Supplier<StateMachine> kind) {
    found(kind);
    runRounds();
    assertThat(comparisonsAt(1)).containsOnly(EQUAL);

    machines.get(1).apply(bytes("only at=node 2"));
    cluster.run(Duration.ofSeconds(8));
    assertThat(comparisonsAt(1)).containsExactly(EQUAL, DIFFERENT, EQUAL);
    assertThat(problemAt(1)).startsWith("the state of node 2 differs");
    assertHasStopped(2, "[1, 3]");
  }

  private static String sessions(int from, int to, String ending) {
    return IntStream.range(from, to)
        .mapToObj(n -> "session-" + n + ending + "\n")
        .collect(joining());
  }

  /** Node 3 ends with the same entries as the others, in a smaller table. */
  private void restartFromASnapshotAfterDeletions() {
    cluster.propose(1, sessions(0, 500, "=open"));
    cluster.propose(3, sessions(20, 500, ""));
    cluster.get(cluster.group(3).snapshot());
    cluster.crash(3);
    cluster.start(3);
    cluster.run(Duration.ofSeconds(8));
    assertThat(machines.getLast().snapshot()).isNotEqualTo(machines.getFirst().snapshot());
  }

  @ParameterizedTest
  @MethodSource("otherKinds")
  void equalStatesMayHaveDifferentSnapshots(Supplier<StateMachine> kind) {
    found(kind);
    restartFromASnapshotAfterDeletions();

    assertThat(comparisonsAt(3)).containsOnly(EQUAL);
    assertNoProblems();
  }

  @Test
  void withoutADigestDifferentSnapshotsAreReportedAndStopNobody() {
    found(Streamed::new);
    restartFromASnapshotAfterDeletions();

    assertThat(problemAt(3)).startsWith("its snapshot differs from that of nodes [1, 2]");
    assertThat(cluster.get(cluster.group(3).read(bytes("session-1")))).isEqualTo(bytes("open"));
  }

  @Test
  void aLargeStateIsComparedToo() {
    found(Dictionary::new);
    machines.forEach(each -> each.apply(bytes("large=" + "x".repeat(5 << 20))));
    cluster.founders.forEach(id -> cluster.get(cluster.group(id).snapshot()));
    cluster.run(Duration.ofSeconds(8));
    assertThat(comparisonsAt(1)).containsOnly(EQUAL);

    machines.get(1).apply(bytes("only at=node 2"));
    cluster.run(Duration.ofSeconds(8));
    assertHasStopped(2, "[1, 3]");
  }

  static List<Supplier<StateMachine>> kindsWithoutAVersion() {
    return List.of(Dictionary::new, Streamed::new);
  }

  /** A member of that release sends the checksum of its snapshot with the version -1. */
  @ParameterizedTest
  @MethodSource("kindsWithoutAVersion")
  void membersOfRelease090AreNotComparedWithLaterOnes(Supplier<StateMachine> kind) {
    found(() ->
        machines.size() == 2
            ? kind.get()
            : new Digested() {
              @Override
              public int digestVersion() {
                return -1;
              }
            });
    cluster.run(Duration.ofSeconds(8));

    assertThat(comparisonsAt(1)).containsExactly(EQUAL, EQUAL, UNKNOWN);
    assertThat(comparisonsAt(3)).containsExactly(UNKNOWN, UNKNOWN, EQUAL);
    assertNoProblems();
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
    found(Journal::new);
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
  void aPlainDigestThatThrowsStopsNothing() {
    found(() ->
        new Journal() {
          @Override
          public long digest() {
            throw new UnsupportedOperationException();
          }
        });
    cluster.run(Duration.ofSeconds(8));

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
