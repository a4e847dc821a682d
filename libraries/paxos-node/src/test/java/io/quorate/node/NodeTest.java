package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.fixture.Rounds;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with real threads, sockets and files. */
@Timeout(120)
@Tag("real")
final class NodeTest {

  private final Path folder;

  NodeTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void aGroupServesAtEveryMemberChangesItsMembersAndSurvivesARestart() throws Exception {
    try (LoopbackCluster cluster = new LoopbackCluster(folder)) {
      List<Group> groups =
          Stream.of(1, 2, 3).map(id -> cluster.open(id).join("stock", new Journal())).toList();
      Group first = groups.getFirst();
      List<GroupStatus> seen = new CopyOnWriteArrayList<>();
      first.onChange(seen::add);
      for (Group group : groups) {
        group.propose(bytes("from" + group.status().self())).get();
      }
      assertThat(text(first.read(bytes("")).get())).isEqualTo("from1 from2 from3");
      groups.get(1).snapshot().get();

      Node fourth = cluster.open(4);
      Group added = fourth.join("stock", new Journal());
      first.add(4, "localhost:" + fourth.address().port()).get();
      first.remove(1).get();
      cluster.close(1);
      assertThat(text(added.propose(new byte[Group.COMMAND_BYTES_MAX]).get())).isEqualTo("4");
      LoopbackCluster.await(
          () -> seen.stream().anyMatch(each -> each.voters().equals(List.of(2, 3, 4))));

      cluster.close(2);
      cluster.close(3);
      Group restarted = cluster.open(2).join("stock", new Journal());
      assertThat(text(restarted.readLocal(bytes("")).get())).startsWith("from1 from2 from3");
      assertThat(text(restarted.read(bytes("")).get()))
          .isEqualTo("from1 from2 from3 2097152-bytes");
    }
  }

  private NodeConfig alone(int port) {
    return NodeConfig.of(
            TrunkConfig.of(77, new Address("127.0.0.1", port)), folder.resolve("alone"))
        .withElectionTimeout(Duration.ofMillis(50))
        .withRequestTimeout(Patience.LIMIT);
  }

  private static List<Thread> threadsSince(Set<Thread> before) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(each -> !before.contains(each))
        .toList();
  }

  @Test
  void aHundredOpensAndClosesLeaveNoThreadPortOrLock() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    int port = ReservedPorts.take();
    for (int start = 0; start < Rounds.of(100); start++) {
      try (Node node = Node.open(alone(port))) {
        Group group = node.join("stock", new Journal());
        group.onChange(_ -> {});
        if (start % 10 == 0) {
          assertThat(text(group.propose(bytes("x")).get()))
              .isEqualTo(Integer.toString(start / 10 + 1));
        }
      }
    }

    assertThat(threadsSince(before)).noneMatch(each -> each.getName().startsWith("quorate"));
    LoopbackCluster.await(() -> threadsSince(before).isEmpty());
  }

  @Test
  void aDirectoryOrPortInUseIsNamedAndNothingStaysOpen() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (Node node = Node.open(alone(0))) {
      int port = node.address().port();
      assertThatThrownBy(() -> Node.open(alone(0))).hasMessageContaining("alone");
      assertThatThrownBy(() -> Node.open(alone(port))).hasMessageContaining(":" + port);
    }

    LoopbackCluster.await(() -> threadsSince(before).isEmpty());
  }

  @Test
  void closingEndsAStateMachineThatBlocks() throws Exception {
    CountDownLatch blocked = new CountDownLatch(1);
    Node node = Node.open(alone(0));
    Group group =
        node.join(
            "stock",
            new Journal() {
              @Override
              public byte[] apply(byte[] command) {
                blocked.countDown();
                try {
                  return new LinkedBlockingQueue<byte[]>().take();
                } catch (InterruptedException e) {
                  throw new IllegalStateException(e);
                }
              }
            });
    CompletableFuture<byte[]> open = group.propose(bytes("x"));
    blocked.await();
    node.close();

    assertThatThrownBy(open::get).hasCauseInstanceOf(UnknownOutcomeException.class);
    assertThat(group.read(bytes("")).exceptionNow()).isInstanceOf(RefusedException.class);
    assertThatThrownBy(() -> node.join("other", new Journal())).hasMessageContaining("closed");
    Node.open(alone(0)).close();
  }

  @Test
  void closingDiscardsASnapshotInProgress() throws Exception {
    CompletableFuture<Void> snapshot;
    try (Node node = Node.open(alone(0).withSnapshotBytesPerSecond(1))) {
      snapshot = node.join("stock", new Journal()).snapshot();
      LoopbackCluster.await(this::hasSnapshotFile);
    }

    assertThat(snapshot).isCompletedExceptionally();
    assertThat(hasSnapshotFile()).isFalse();
  }

  private boolean hasSnapshotFile() {
    return Stream.of(alone(0).data().toFile().list()).anyMatch(name -> name.contains(".snapshot"));
  }

  @Test
  void waitingThrowsOnTheEventLoopAndWorksInAListener() throws Exception {
    try (Node node = Node.open(alone(0))) {
      Group inner = node.join("inner", new Journal());
      Group outer =
          node.join(
              "outer",
              new Journal() {
                @Override
                public byte[] query(byte[] question) {
                  return inner.readLocal(question).join();
                }
              });
      CompletableFuture<byte[]> fromListener = new CompletableFuture<>();
      inner.onChange(_ -> fromListener.complete(inner.propose(bytes("x")).join()));

      assertThat(text(fromListener.get())).isEqualTo("1");
      assertThatThrownBy(outer.readLocal(bytes(""))::get).hasMessageContaining("would deadlock");
    }
  }

  @Test
  void metersShowTheNodeAndCountBadInput() throws Exception {
    MeterRegistry registry = new SimpleMeterRegistry();
    try (Node node = Node.open(alone(0));
        Socket browser = new Socket(InetAddress.ofLiteral("127.0.0.1"), node.address().port())) {
      node.bindTo(registry);
      Group group = node.join("stock", new Journal());
      browser.getOutputStream().write(bytes("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"));
      TrunkConfig stranger =
          TrunkConfig.of(9, new Address("127.0.0.1", 0))
              .withPeer(PeerConfig.of(77, node.address()));
      try (Node _ = Node.open(NodeConfig.of(stranger, folder.resolve("stranger")))) {
        for (String reason : List.of("wrong_protocol", "unknown_peer")) {
          LoopbackCluster.await(() -> count(registry, "connections.refused", "reason", reason) > 0);
        }
      }
      group.propose(bytes("x")).get();

      assertThat(count(registry, "requests", "outcome", "answered")).isOne();
      assertThat(count(registry, "log.syncs", "node", "77")).isPositive();
      assertThat(registry.get("quorate.group.leader").tag("group", "stock").gauge().value())
          .isEqualTo(77);
      assertThat(registry.get("quorate.log.sync").functionTimer().mean(TimeUnit.NANOSECONDS))
          .isPositive();
      assertThat(registry.get("quorate.log.written.bytes").meter().getId().getBaseUnit())
          .isEqualTo("bytes");
      assertThat(registry.getMeters())
          .allSatisfy(each -> assertThat(each.getId().getDescription()).isNotBlank());
      assertThat(NodesPageTest.page())
          .contains(registry.getMeters().stream().map(each -> each.getId().getName()).toList());
      node.delete("stock").get();
      assertThat(registry.find("quorate.group.leader").meters()).isEmpty();
    }

    assertThat(registry.getMeters()).isEmpty();
  }

  private static double count(MeterRegistry registry, String name, String... tags) {
    return registry.get("quorate." + name).tags(tags).functionCounter().count();
  }

  @Test
  void theFlightRecorderGetsEvents() throws Exception {
    Path file = folder.resolve("node.jfr");
    try (Recording recording = new Recording();
        Node node = Node.open(alone(0))) {
      recording.enable("io.quorate.SlowApply").withoutThreshold();
      recording.start();
      Group group = node.join("stock", new Journal());
      group.propose(bytes("x")).get();
      group.snapshot().get();
      recording.dump(file);
    }

    assertThat(RecordingFile.readAllEvents(file))
        .filteredOn(event -> event.hasField("group") && event.getString("group").equals("stock"))
        .map(event -> event.getEventType().getName().replace("io.quorate.", ""))
        .containsOnly("LeaderChange", "MembershipChange", "Snapshot", "SlowApply");
  }
}
