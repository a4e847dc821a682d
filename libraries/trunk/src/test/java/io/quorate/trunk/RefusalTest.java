package io.quorate.trunk;

import static io.quorate.trunk.TestTrunks.config;
import static io.quorate.trunk.TestTrunks.connect;
import static io.quorate.trunk.TestTrunks.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.trunk.TestTrunks.End;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameType;
import io.quorate.trunk.wire.VersionRange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a trunk refuses, and how it says so. */
@Tag("real")
final class RefusalTest {

  @AutoClose private final TestTrunks trunks = new TestTrunks();
  private final End a = trunks.open(1);

  private ScriptedPeer greeted() throws IOException {
    a.expectPeer(2);
    ScriptedPeer peer = new ScriptedPeer(a.trunk, 2);
    assertThat(peer.greet(1)).isEqualTo(FrameType.HELLO);
    return peer;
  }

  @Test
  void httpRequestsAreCountedAndNamedInOneLine() throws IOException {
    for (int i = 0; i < 5; i++) {
      try (var browser = new ScriptedPeer(a.trunk, 0)) {
        browser.write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        browser.read();
      }
    }
    assertThat(a.refusals(Refusal.WRONG_PROTOCOL)).isEqualTo(5);
    assertThat(a.warnings)
        .singleElement()
        .asString()
        .matches("wrong protocol: 127.0.0.1:\\d+: it speaks HTTP");
  }

  @Test
  void furtherRefusalsAreSummedUpOnceAMinute() {
    EmbeddedChannel timer = new EmbeddedChannel();
    timer.freezeTime();
    List<String> lines = new ArrayList<>();
    RefusalLog log = new RefusalLog(timer.eventLoop(), lines::add);
    for (int second = 0; second < 300; second++) {
      if (second < 100 || second == 250) {
        log.add(Refusal.UNKNOWN_PEER, "at\n" + second);
      }
      timer.advanceTimeBy(1, TimeUnit.SECONDS);
      timer.runScheduledPendingTasks();
    }
    assertThat(lines)
        .containsExactly(
            "unknown peer: at\\u000a0",
            "unknown peer: 59 more in the last minute; the latest: at\\u000a59",
            "unknown peer: 40 more in the last minute; the latest: at\\u000a99",
            "unknown peer: at\\u000a250");
  }

  @Test
  void anUnknownPeerIsToldWhy() {
    End stranger = trunks.open(9);
    stranger.dial(a);
    waitUntil(() -> a.refusals(Refusal.UNKNOWN_PEER) >= 3);

    assertThat(a.warnings).singleElement().asString().endsWith("trunk 1 has no peer 9");
    assertThat(stranger.peer(1).downReason())
        .isEqualTo("refused: unknown peer: trunk 1 has no peer 9");
  }

  @Test
  void swappedAddressesAreNamed() {
    trunks.open(config(2).withPeer(PeerConfig.of(3, a.trunk.address())));

    assertThat(a.firstWarning()).endsWith("trunk 2 expected trunk 3 but reached trunk 1");
  }

  @Test
  void aSecondTrunkWithOneIdDoesNotDisplaceTheFirst() {
    End first = trunks.open(2);
    connect(first, a);
    trunks.open(2).dial(a);

    assertThat(a.firstWarning()).endsWith("another trunk with id 2 is still connected");
    a.assertReaches(first);
  }

  @ParameterizedTest
  @CsvSource({"stock, 1", "trunk, 2"})
  void anotherApplicationOrVersionIsRefused(String name, int version) {
    trunks.open(Trunk.builder(config(2)).application(name, version, version)).dial(a);

    assertThat(a.firstWarning()).contains("incompatible", "speaks " + name + " version " + version);
  }

  @ParameterizedTest
  @CsvSource({"1, HELLO", "2, REFUSAL"})
  void aLaterReleaseConnectsIfItStillSpeaksFrameVersionOne(int oldest, FrameType answer)
      throws IOException {
    a.expectPeer(2);
    try (var later = new ScriptedPeer(a.trunk, 2)) {
      byte[] withNewFields =
          Arrays.copyOf(ScriptedPeer.hello(new VersionRange(oldest, 3), 1).encode(), 100);
      later.write(later.frame(FrameType.HELLO, 0, withNewFields));
      assertThat(later.read().header().type()).isEqualTo(answer);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, repeated", "2, lost or reordered"})
  void sequenceNumbersRevealLossRepetitionAndReordering(long second, String fault)
      throws IOException {
    try (var peer = greeted()) {
      peer.write(peer.message(0));
      peer.write(peer.message(second));
      assertThat(peer.readText()).startsWith("out of sequence: messages were " + fault);
    }
    assertThat(a.inbox).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, -1"})
  void theSequenceOptionDecidesWhetherFramesAreNumbered(boolean sequence, long second)
      throws IOException {
    try (var peer = greeted()) {
      a.trunk.putPeer(
          new PeerConfig(2, null, PeerOptions.DEFAULT.withSequence(sequence).withBatch(false)));
      a.onLoop(() -> IntStream.range(0, 2).forEach(i -> a.trunk.send(2, i, 0, new byte[1])));
      peer.read();
      assertThat(peer.read().header().sequence()).isEqualTo(second);
    }
  }

  @Test
  void aDamagedMessageIsNotDelivered() throws IOException {
    try (var peer = greeted()) {
      byte[] frame = peer.message(0);
      frame[frame.length - 1]++;
      peer.write(frame);
      assertThat(peer.readText()).startsWith("bad checksum");
    }
    assertThat(a.inbox).isEmpty();
    assertThat(a.refusals(Refusal.BAD_CHECKSUM)).isEqualTo(1);
  }

  @Test
  void aFrameFromAnotherProcessIsRefused() throws IOException {
    try (var peer = greeted()) {
      peer.write(
          ScriptedPeer.frame(new FrameHeader(FrameType.DATA, 2, 1, 101, 0, 0, 0), new byte[0]));
      assertThat(peer.readText()).contains("process id differs");
    }
  }

  @Test
  void idleConnectionsDoNotLockPeersOut() throws IOException {
    End small = trunks.open(config(5).withLimits(TestTrunks.PATIENT.withPeers(1)));
    List<ScriptedPeer> idle = new ArrayList<>();
    while (idle.size() < 64) {
      idle.add(new ScriptedPeer(small.trunk, 0));
    }
    connect(a, small);

    assertThat(small.firstWarning()).endsWith("64 connections are still in the handshake");
    for (ScriptedPeer each : idle) {
      each.close();
    }
  }

  @Test
  void listeningBeyondLoopbackNeedsTlsOrConsent() {
    TrunkConfig everywhere = TrunkConfig.of(1, new Address("0.0.0.0", 0));

    assertThatThrownBy(everywhere::resolveListen)
        .hasMessageContainingAll("without TLS", "insecure: yes");
    assertThat(everywhere.withInsecure(true).resolveListen().getAddress().isAnyLocalAddress())
        .isTrue();
  }

  @Test
  void aPortInUseIsNamed() {
    assertThatThrownBy(() -> Trunk.open(TrunkConfig.of(2, a.trunk.address())))
        .hasMessageStartingWith("cannot listen on " + a.trunk.address());
  }
}
