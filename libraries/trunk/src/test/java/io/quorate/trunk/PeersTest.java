package io.quorate.trunk;

import static io.quorate.trunk.TestTrunks.INBOX;
import static io.quorate.trunk.TestTrunks.PATIENT;
import static io.quorate.trunk.TestTrunks.config;
import static io.quorate.trunk.TestTrunks.connect;
import static io.quorate.trunk.TestTrunks.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.ReservedPorts;
import io.quorate.trunk.TestTrunks.End;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.wire.FrameType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Peers that come, go, move and die. */
@Tag("real")
final class PeersTest {

  @AutoClose private final TestTrunks trunks = new TestTrunks();

  @Test
  void trunksThatAllDialAtOnceAreAllConnected() {
    List<End> ends = IntStream.range(0, 6).mapToObj(trunks::open).toList();
    List<List<End>> pairs =
        ends.stream()
            .flatMap(a -> ends.stream().filter(b -> !a.equals(b)).map(b -> List.of(a, b)))
            .toList();
    Semaphore start = new Semaphore(0);
    ends.forEach(end -> end.trunk.executor().execute(start::acquireUninterruptibly));
    pairs.forEach(pair -> pair.getFirst().dial(pair.getLast()));
    start.release(ends.size());

    // A clock sample needs a heartbeat, so both ends have chosen this connection.
    waitUntil(() ->
        pairs.stream()
            .allMatch(pair -> pair.getFirst().peer(pair.getLast().trunk.id()).clock() != null));
    pairs.forEach(pair -> pair.getFirst().assertReaches(pair.getLast()));
    assertThat(ends).allSatisfy(end -> assertThat(end.warnings).isEmpty());
  }

  @Test
  void aNewerConnectionReplacesTheCurrentOneAndAnOlderDoesNot() throws IOException {
    End a = trunks.open(1);
    a.expectPeer(2);
    try (var current = new ScriptedPeer(a.trunk, 2);
        var older = new ScriptedPeer(a.trunk, 2);
        var newer = new ScriptedPeer(a.trunk, 2)) {
      assertThat(current.greet(5)).isEqualTo(FrameType.HELLO);
      assertThat(older.greet(4)).isEqualTo(FrameType.GOODBYE);
      assertThat(newer.greet(6)).isEqualTo(FrameType.HELLO);
      assertThat(current.readText()).isEqualTo("trunk 2 opened a new connection");
    }
  }

  @Test
  void aPeerGetsInWhileItsOldAddressAcceptsButNeverAnswers() throws IOException {
    try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      End a =
          trunks.open(
              config(1)
                  .withPeer(PeerConfig.of(2, new Address("127.0.0.1", frozen.getLocalPort()))));
      try (Socket _ = frozen.accept()) {
        End moved = trunks.open(2);
        moved.dial(a);
        a.assertReaches(moved);
      }
    }
  }

  @Test
  void theNameIsResolvedAtEachAttemptAndARestartedPeerIsFoundAgain() {
    AtomicInteger lookups = new AtomicInteger();
    End a =
        trunks.open(
            Trunk.builder(config(1))
                .resolver(host -> {
                  if (lookups.incrementAndGet() < 3) {
                    throw new UnknownHostException(host);
                  }
                  return List.of(InetAddress.getLoopbackAddress());
                }));
    TrunkConfig fixed =
        TrunkConfig.of(2, Address.parse(ReservedPorts.takeAddress())).withLimits(PATIENT);
    End b = trunks.open(fixed);
    b.expectPeer(1);
    a.trunk.putPeer(PeerConfig.of(2, new Address("b.test", b.trunk.address().port())));
    a.assertReaches(b);
    assertThat(lookups).hasValue(3);

    b.trunk.close();
    waitUntil(() -> a.peer(2).downReason().startsWith("cannot connect"));
    assertThat(a.trunk.send(2, 0, INBOX, new byte[1])).isEqualTo(SendResult.PEER_DOWN);
    End restarted = trunks.open(fixed);
    restarted.expectPeer(1);
    a.assertReaches(restarted);
    assertThat(lookups).hasValueGreaterThan(4);
    assertThat(a.events)
        .containsExactly("up 2 version 1", "down 2: trunk 2 was closed", "up 2 version 1");
  }

  @Test
  void theBackoffDoublesUpToASecond() {
    Backoff backoff = new Backoff();
    for (long ceiling : new long[] {50, 100, 200, 400, 800, 1_000, 1_000}) {
      assertThat(backoff.nextMillis()).isBetween(ceiling / 2, ceiling);
    }
  }

  @Test
  void peersAreAddedMovedAndRemovedAtRunTime() {
    End a = trunks.open(1);
    End b = trunks.open(2);
    connect(a, b);
    a.dial(b);
    a.assertReaches(b);
    assertThat(a.peer(2).connections()).isEqualTo(1);

    End moved = trunks.open(2);
    connect(a, moved);
    a.assertReaches(moved);
    waitUntil(() -> !b.trunk.isUp(1));

    assertThat(a.trunk.removePeer(2)).isTrue();
    assertThat(a.trunk.removePeer(2)).isFalse();
    assertThat(a.trunk.send(2, 0, INBOX, new byte[1])).isEqualTo(SendResult.UNKNOWN_PEER);
    waitUntil(() -> moved.events.contains("down 1: trunk 1 removed peer 2"));
  }

  @Test
  void anAdmittedPeerIsAnsweredOverItsConnectionAndForgottenUnlessItIsNamed() {
    List<Applicant> applicants = new CopyOnWriteArrayList<>();
    End a = trunks.open(Trunk.builder(config(1)).admission(applicants::add));
    End guest = trunks.open(2);
    End named = trunks.open(3);
    guest.dial(a);
    a.assertReaches(guest);
    named.dial(a);
    a.assertReaches(named);
    a.dial(named);
    a.assertReaches(named);
    assertThat(applicants).startsWith(new Applicant(2, guest.trunk.address(), false));

    named.trunk.close();
    guest.trunk.close();
    waitUntil(() -> a.trunk.stats().peer(2).isEmpty() && !a.trunk.isUp(3));
    assertThat(a.peer(3).connections()).isEqualTo(1);
  }

  @Test
  void theLimitOnPeersComesFromTheConfiguration() {
    End a =
        trunks.open(Trunk.builder(config(1).withLimits(PATIENT.withPeers(1))).admission(_ -> true));
    a.expectPeer(2);
    trunks.open(3).dial(a);

    assertThat(a.firstWarning()).contains("too many peers", "limits.peers is 1");
    assertThatThrownBy(() -> a.expectPeer(4)).hasMessage("no room for peer 4: limits.peers is 1");
  }

  @Test
  void aSilentPeerIsDownAfterThreeSecondsWhileAnIdleOneStaysUp() {
    End a = trunks.open(TrunkConfig.of(1, TestTrunks.ANY_PORT));
    connect(a, trunks.open(3));
    a.expectPeer(2);
    // A busy machine may silence the idle peer too; then it reconnects, and there is another try.
    waitUntil(() -> idlePeerOutlastsASilentOne(a));
  }

  private static boolean idlePeerOutlastsASilentOne(End a) {
    waitUntil(() -> a.trunk.isUp(3));
    a.events.clear();
    try (var silent = new ScriptedPeer(a.trunk, 2)) {
      silent.greet(1);
      waitUntil(() -> a.events.contains("down 2: silent for 3000 ms"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return a.events.stream().noneMatch(event -> event.startsWith("down 3"));
  }

  @Test
  void theHighestCommonApplicationVersionIsAgreed() {
    End older = trunks.open(Trunk.builder(config(1)).application("stock", 1, 3));
    End newer = trunks.open(Trunk.builder(config(2)).application("stock", 2, 5));
    connect(older, newer);

    waitUntil(
        () -> older.events.contains("up 2 version 3") && newer.events.contains("up 1 version 3"));
  }

  @Test
  void closingLeavesNoThreadAndFreesThePort() {
    End b = trunks.open(2);
    b.expectPeer(4711);
    Address address = Address.parse(ReservedPorts.takeAddress());
    for (int i = 0; i < 100; i++) {
      TrunkConfig config =
          TrunkConfig.of(4711, address)
              .withPeer(PeerConfig.of(2, b.trunk.address()))
              .withPeer(PeerConfig.of(3, new Address("slow.test", 1)));
      try (Trunk trunk =
          Trunk.builder(config)
              .resolver(_ -> {
                waitUntil(Thread::interrupted);
                return List.of();
              })
              .build()) {
        if (i % 3 > 0) {
          trunk.start();
        }
        if (i % 3 > 1) {
          waitUntil(() -> trunk.isUp(2));
        }
      }
    }
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.getName().startsWith("quorate-trunk-4711"));
  }

  @Test
  void closingEndsAlthoughAPeerDoesNotRead() throws IOException {
    End a = trunks.open(1);
    a.expectPeer(2);
    try (var deaf = new ScriptedPeer(a.trunk, 2)) {
      deaf.greet(1);
      a.onLoop(
          () -> IntStream.range(0, 15_000).forEach(i -> a.trunk.send(2, i, INBOX, new byte[1024])));
      a.trunk.close();

      waitUntil(a.trunk.executor()::isTerminated);
      assertThat(a.peer(2).sent().messages() + a.peer(2).dropped()).isEqualTo(15_000);
    }
  }
}
