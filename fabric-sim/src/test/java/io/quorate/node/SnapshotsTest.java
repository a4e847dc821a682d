package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.SharedLog;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.snapshots.SnapshotFile;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots bound the log, restart a member, and bring a lagging one up to date. */
final class SnapshotsTest {

  private static final String FILE = GroupName.of(VirtualCluster.GROUP).fileName();

  private final VirtualCluster cluster = new VirtualCluster();

  /** Counts commands, and pads its snapshots to several chunks. */
  private static final class Counter implements StreamingStateMachine {
    private static final int PADDING_BYTES = 700_000;

    private long count;
    private int views;

    @Override
    public byte[] apply(byte[] command) {
      return bytes(Long.toString(++count));
    }

    @Override
    public byte[] query(byte[] question) {
      return bytes(Long.toString(count));
    }

    @Override
    public View freeze() {
      assertThat(++views).isOne();
      long frozen = count;
      return new View() {
        @Override
        public void writeTo(OutputStream out) throws IOException {
          try (DataOutputStream data = new DataOutputStream(out)) {
            data.writeLong(frozen);
            data.write(new byte[PADDING_BYTES]);
          }
        }

        @Override
        public void release() {
          views--;
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = new DataInputStream(in).readLong();
      assertThat(in.readAllBytes().length).isEqualTo(PADDING_BYTES);
    }
  }

  SnapshotsTest() {
    cluster.settings = config -> config.withSnapshotAfterBytes(2048);
  }

  static Stream<Supplier<StateMachine>> machines() {
    return Stream.of(Journal::new, KeyValueMachine::new, Counter::new);
  }

  private void fill(int commands) {
    IntStream.range(0, commands)
        .forEach(i -> cluster.propose(1, "put k" + i + " " + "v".repeat(500)));
  }

  @ParameterizedTest
  @MethodSource("machines")
  void aLaggingMemberFetchesASnapshotDespiteLossAndRestartsFromIt(Supplier<StateMachine> kind) {
    List<StateMachine> made = new ArrayList<>();
    cluster.machines =
        () -> {
          made.add(kind.get());
          return made.getLast();
        };
    cluster.found();
    cluster.crash(3);
    fill(300);
    AtomicInteger chunks = new AtomicInteger();
    cluster.loss =
        (_, _, frame) ->
            frame instanceof NodeFrame.SnapshotChunk && chunks.incrementAndGet() % 2 == 1;
    cluster.start(3);
    fill(20);
    cluster.read(3);

    assertThat(chunks).hasValueGreaterThan(1);
    assertThat(made.getLast().digest()).isEqualTo(made.getFirst().digest());
    cluster.run(Duration.ofSeconds(1));
    cluster.founders.forEach(cluster::crash);
    cluster.start(3);
    assertThat(made.getLast().digest()).isEqualTo(made.getFirst().digest());
  }

  @Test
  void commandsGoOnWhileAViewIsWrittenAndAreNotInIt() {
    cluster.machines = Counter::new;
    cluster.found();
    cluster.propose(1, "before");
    cluster.backgroundNs = Duration.ofSeconds(3).toNanos();
    CompletableFuture<Void> written = cluster.group(1).snapshot();
    cluster.run(Duration.ofMillis(100));
    fill(50);

    assertThat(written).isNotDone();
    cluster.get(written);
    cluster.crash(1);
    cluster.start(1);
    assertThat(cluster.readLocal(1)).isEqualTo("51");
  }

  @Test
  void snapshotsReleaseTheLog() {
    cluster.found();
    fill(300);
    cluster.run(Duration.ofSeconds(1));
    cluster.get(cluster.node(1).shutdown());
    cluster.node(1).close();

    try (SharedLog log = SharedLog.open(cluster.disk(1), _ -> {})) {
      assertThat(log.group(VirtualCluster.GROUP).retainedBytes()).isLessThan(300 * 500 / 2);
    }
  }

  @Test
  void aCallerGetsItsResultEvenIfItsNodeSkipsTheCommand() {
    cluster.found();
    cluster.loss = (_, to, _) -> to == 3;
    CompletableFuture<byte[]> skipped = cluster.submit(3, "mine");
    cluster.run(Duration.ofMillis(10));
    fill(50);
    cluster.loss = (_, _, _) -> false;

    assertThat(text(cluster.get(skipped))).isEqualTo("1");
    assertThat(cluster.propose(3, "next")).isEqualTo("52");
  }

  @Test
  void aPowerCutAtAnyMomentOfAnInstallationDoesNoHarm() {
    cluster.found();
    for (int micros = 0; micros < 6_000; micros += 400) {
      cluster.crash(3);
      cluster.run(Duration.ofSeconds(6));
      fill(10);
      AtomicBoolean sent = new AtomicBoolean();
      cluster.loss =
          (_, _, frame) -> {
            sent.compareAndSet(false, frame instanceof NodeFrame.SnapshotChunk);
            return false;
          };
      cluster.start(3);
      cluster.runUntil(sent::get);
      cluster.run(Duration.ofNanos(micros * 1_000L));
      cluster.crash(3);
      cluster.start(3);

      assertThat(cluster.read(3)).isEqualTo(cluster.read(1));
    }
  }

  @Test
  void aDownloadMovesOnWhenItsSourceDies() {
    cluster.found();
    cluster.crash(3);
    fill(20);
    AtomicInteger source = new AtomicInteger();
    cluster.loss =
        (from, _, frame) ->
            frame instanceof NodeFrame.SnapshotChunk && source.compareAndSet(0, from);
    cluster.start(3);
    cluster.runUntil(() -> source.get() != 0);
    cluster.crash(source.get());

    assertThat(cluster.propose(3, "next")).isEqualTo("21");
  }

  @Test
  void aDamagedSnapshotIsNotInstalledAndItsOwnerWritesANewOne() throws IOException {
    cluster.found();
    cluster.crash(3);
    fill(20);
    for (int id : List.of(1, 2)) {
      cluster.get(cluster.group(id).snapshot());
      damage(id);
    }
    cluster.start(3);
    cluster.runUntil(() -> cluster.group(3).status().problem().isPresent());

    assertThat(cluster.read(3)).isEqualTo(cluster.read(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberWithAMissingOrDamagedSnapshotDoesNotStartUntilItIsDeleted(boolean missing)
      throws IOException {
    cluster.found();
    fill(20);
    cluster.get(cluster.group(3).snapshot());
    fill(2);
    cluster.crash(3);
    if (missing) {
      cluster.disk(3).snapshots().delete(FILE);
    } else {
      damage(3);
    }

    assertThatThrownBy(() -> cluster.start(3))
        .hasMessageContaining(missing ? "snapshot is missing" : "checksum");
    cluster.get(cluster.node(3).delete(VirtualCluster.GROUP));
    cluster.join(3);
    assertThat(cluster.propose(3, "next")).isEqualTo("23");
  }

  @Test
  void aMachineWithoutSnapshotsKeepsRunningAndRestartsFromItsLog() {
    cluster.machines =
        () ->
            new Journal() {
              @Override
              public byte[] snapshot() {
                throw new UnsupportedOperationException("not written yet");
              }
            };
    cluster.found();
    fill(20);

    assertThat(cluster.refusal(Reason.FAILED, cluster.group(1).snapshot()))
        .hasMessageContaining("not written yet");
    assertThat(cluster.group(1).status().problem()).isPresent();
    cluster.crash(1);
    cluster.start(1);
    assertThat(cluster.propose(1, "next")).isEqualTo("21");
  }

  private void damage(int id) throws IOException {
    SnapshotFiles files = cluster.disk(id).snapshots();
    try (InputStream in = files.open(FILE, 0);
        SnapshotFiles.Writer out = files.create(FILE)) {
      byte[] content = in.readAllBytes();
      content[content.length - 10] ^= 1;
      out.write(content);
      out.commit();
    }
  }

  @Test
  void aStreamingMachineCanPeekAndReadItsWholeStateInOneCall() {
    byte[] state = new byte[3 * SnapshotFile.BUFFER_BYTES];
    Arrays.fill(state, (byte) 7);
    List<byte[]> restored = new ArrayList<>();
    cluster.founders = List.of(1);
    cluster.machines =
        () ->
            new StreamingStateMachine() {
              @Override
              public byte[] apply(byte[] command) {
                return command;
              }

              @Override
              public byte[] query(byte[] question) {
                return question;
              }

              @Override
              public View freeze() {
                return out -> out.write(state);
              }

              @Override
              public void restore(InputStream in) throws IOException {
                in.mark(1);
                assertThat(in.read()).isEqualTo(7);
                in.reset();
                byte[] all = new byte[in.available()];
                restored.add(Arrays.copyOf(all, in.read(all)));
              }
            };
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(1).snapshot());
    cluster.crash(1);
    cluster.start(1);

    assertThat(restored).containsExactly(state);
  }
}
