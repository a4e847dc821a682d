package io.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Event;
import io.quorate.paxos.Limits;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The code that docs/reference/replica-host.md shows works, also when members stop and fail. */
@Timeout(120)
@Tag("real")
final class HostPageTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));

  @TempDir private Path folder;

  private final Map<Integer, Thread> threads = new TreeMap<>();
  private int last;

  private ThreeReplicas create(Supplier<StateMachine> machines) throws IOException {
    ThreeReplicas group = new ThreeReplicas(folder, machines);
    group.create();
    startAll(group);
    return group;
  }

  private void startAll(ThreeReplicas group) throws IOException {
    for (int node = 1; node <= 3; node++) {
      threads.put(node, group.start(node));
    }
  }

  private void stop(ThreeReplicas group, int node) throws InterruptedException {
    group.stop(node);
    Objects.requireNonNull(threads.remove(node)).join();
  }

  private void stopAll(ThreeReplicas group) throws InterruptedException {
    for (int node : List.copyOf(threads.keySet())) {
      stop(group, node);
    }
  }

  /** Asks for some tickets; each has the next number, whatever has happened. */
  private void ask(ThreeReplicas group) throws InterruptedException {
    for (int i = 0; i < 20; i++) {
      assertThat(group.ask("next")).isEqualTo(Integer.toString(++last));
    }
  }

  @Test
  void membersStopAndStartAgain() throws IOException, InterruptedException {
    ThreeReplicas group = create(Tickets::new);
    ask(group);
    stop(group, 1); // The leader.
    ask(group);
    threads.put(1, group.start(1));
    stop(group, 2);
    ask(group);
    stopAll(group);
    startAll(group);
    ask(group);
    stopAll(group);
  }

  /** Its file is lost, and the others remember no more than a short window of slots. */
  @Test
  void aMemberThatIsFarBehindGetsASnapshot() throws IOException, InterruptedException {
    AtomicBoolean isLost = new AtomicBoolean();
    AtomicBoolean isBack = new AtomicBoolean();
    Supplier<StateMachine> machines =
        () -> isLost.get() ? new ToldOfSnapshots(isBack) : new Tickets();
    ThreeReplicas group =
        new ThreeReplicas(folder, machines) {
          @Override
          ReplicaConfig config(int node) {
            return super.config(node).withLimits(Limits.DEFAULT.withWindowSlots(16));
          }
        };
    group.create();
    startAll(group);
    ask(group);
    stop(group, 3);
    Files.delete(folder.resolve("replica-3"));
    isLost.set(true);
    ask(group);
    threads.put(3, group.start(3));
    while (!isBack.get()) {
      ask(group);
    }
    stopAll(group);
  }

  private static final class ToldOfSnapshots extends Tickets {
    private final AtomicBoolean told;

    ToldOfSnapshots(AtomicBoolean told) {
      this.told = told;
    }

    @Override
    public void restore(byte[] snapshot) {
      super.restore(snapshot);
      told.set(true);
    }
  }

  @Test
  void theProgramGoesOnWhereItEnded() throws IOException, InterruptedException {
    Path tickets = folder.resolve("tickets");
    ThreeReplicas.main(tickets.toString());
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().startsWith("replica-")) {
        thread.join();
      }
    }
    last = 3;

    ThreeReplicas group = new ThreeReplicas(tickets, Tickets::new);
    startAll(group);
    ask(group);
    stopAll(group);
  }

  @Test
  void aMemberWhoseFileIsLostFollows() throws IOException, InterruptedException {
    ThreeReplicas group = create(Tickets::new);
    ask(group);
    stop(group, 3);
    Files.delete(folder.resolve("replica-3"));
    threads.put(3, group.start(3));
    ask(group);
    stopAll(group);
  }

  @Test
  void anApplyThatThrowsStopsNobody() throws IOException, InterruptedException {
    AtomicInteger applied = new AtomicInteger();
    ThreeReplicas group =
        create(() ->
            new Tickets() {
              @Override
              public byte[] apply(byte[] command) {
                int call = applied.incrementAndGet();
                if (call == 7 || call == 31) {
                  throw new IllegalStateException("no room, for once");
                }
                return super.apply(command);
              }
            });
    ask(group);
    assertThat(applied).hasValueGreaterThan(31);
    stopAll(group);
  }

  @Test
  void aTornEndIsCutOffAndDamageIsRefused() throws IOException {
    Path path = folder.resolve("records");
    StoreRecord.Checkpoint first = Bootstrap.newGroup(ReplicaConfig.durable(1, 3), 7);
    try (RecordFile file = new RecordFile(path, first)) {
      assertThat(file.read().records()).containsExactly(first);
    }
    long whole = Files.size(path);
    Files.write(path, new byte[] {0, 0, 0, 9, 1}, StandardOpenOption.APPEND);
    try (RecordFile file = new RecordFile(path, first)) {
      assertThat(file.read().records()).containsExactly(first);
    }
    assertThat(path).hasSize(whole);
  }

  @Test
  void membersTalkByUdp() throws IOException, InterruptedException {
    Map<Integer, DatagramSocket> sockets = new TreeMap<>();
    for (int node = 1; node <= 3; node++) {
      sockets.put(node, new DatagramSocket(0, InetAddress.getLoopbackAddress()));
    }
    ThreeReplicas group =
        new ThreeReplicas(folder, Tickets::new) {
          @Override
          void send(int to, Envelope message) {
            DatagramSocket from = Objects.requireNonNull(sockets.get(message.sender()));
            DatagramSocket there = Objects.requireNonNull(sockets.get(to));
            try {
              Packets.send(message, from, there.getLocalSocketAddress());
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };
    sockets.forEach(
        (node, socket) -> Thread.ofPlatform().start(() -> receive(group, node, socket)));
    group.create();
    startAll(group);
    ask(group);
    stop(group, 1);
    ask(group);
    stopAll(group);
    sockets.values().forEach(DatagramSocket::close);
  }

  private static void receive(ThreeReplicas group, int node, DatagramSocket socket) {
    try {
      Packets.receive(socket, event -> group.give(node, event));
    } catch (IOException e) {
      assertThat(socket.isClosed()).isTrue();
    }
  }

  @Test
  void messagesTravelAsBytes() {
    Envelope message =
        new Envelope(1, 2, 3, new Message.Client(Value.of(7, 8, new byte[] {1, 2, 3})));

    assertThat(Packets.read(Packets.write(message))).isEqualTo(new Event.Received(message));
    assertThat(Packets.read(new byte[] {0x7A})).isNull();
    assertThat(Packets.read(new byte[] {0x7A, 0x40, 1})).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Tickets", "ReplicaHost", "RecordFile", "ThreeReplicas", "Packets"})
  void thePageShowsThisCode(String type) throws IOException {
    String page = Files.readString(ROOT.resolve("docs/reference/replica-host.md"));
    String source =
        Files.readString(
            ROOT.resolve("paxos-core/src/test/java/io/quorate/host/" + type + ".java"));

    assertThat(page).contains("```java\n" + source.substring(source.indexOf("import ")) + "```");
  }
}
