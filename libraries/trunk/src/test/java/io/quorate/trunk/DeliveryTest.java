package io.quorate.trunk;

import static io.quorate.trunk.TestTrunks.INBOX;
import static io.quorate.trunk.TestTrunks.PATIENT;
import static io.quorate.trunk.TestTrunks.config;
import static io.quorate.trunk.TestTrunks.connect;
import static io.quorate.trunk.TestTrunks.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.trunk.TestTrunks.End;
import io.quorate.trunk.TestTrunks.Received;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages between two connected trunks. */
@Tag("real")
final class DeliveryTest {

  private static final int BLOCK = 64 << 10;

  @AutoClose private final TestTrunks trunks = new TestTrunks();
  private final End a = trunks.open(1);
  private final End b = trunks.open(2);

  static Stream<Arguments> combinations() {
    return IntStream.range(0, 32)
        .mapToObj(bits ->
            new PeerOptions(
                (bits & 1) != 0,
                (bits & 2) != 0,
                (bits & 4) != 0,
                (bits & 8) != 0,
                (bits & 16) != 0))
        .flatMap(options -> Stream.of(Arguments.of(options, 64), Arguments.of(options, BLOCK)));
  }

  /** Odd numbers give random bytes, and even ones a payload that compresses. */
  private static byte[] payload(int number, int length) {
    byte[] payload = new byte[length];
    Arrays.fill(payload, (byte) number);
    if (number % 2 == 1) {
      new Random(number).nextBytes(payload);
    }
    return payload;
  }

  @ParameterizedTest
  @MethodSource("combinations")
  void everyCombinationOfOptionsCarriesMessagesAndBlocks(PeerOptions options, int length) {
    connect(a, b, options);
    assertCarries(a, b, options, length);
    assertCarries(b, a, options, length);
  }

  private static void assertCarries(End from, End to, PeerOptions options, int length) {
    int count = 6;
    int endpoint = options.autobind() ? 99 : INBOX;
    from.onLoop(() ->
        IntStream.range(0, count)
            .forEach(i -> from.trunk.send(to.trunk.id(), i, endpoint, payload(i, length))));

    for (int i = 0; i < count; i++) {
      Received received = to.take();
      assertThat(received.envelope().source()).isEqualTo(i);
      assertThat(received.payload()).isEqualTo(ByteBuffer.wrap(payload(i, length)));
    }
    Traffic sent = from.peer(to.trunk.id()).sent();
    waitUntil(() -> to.peer(from.trunk.id()).received().equals(sent));
    assertThat(sent.frames()).isEqualTo(options.batch() && length < BLOCK ? 1 : count);
    assertThat(sent.compressionRatio() > 1)
        .isEqualTo(options.compress() && (options.batch() || length == BLOCK));
    assertThat(to.trunk.stats().endpoints())
        .contains(new EndpointStats(endpoint, options.autobind(), count));
  }

  @Test
  void aBlockThatDoesNotShrinkGoesPlain() {
    connect(a, b, PeerOptions.DEFAULT.withCompress(true));
    a.trunk.send(2, 0, INBOX, payload(1, BLOCK));

    assertThat(b.take().payload().array()).isEqualTo(payload(1, BLOCK));
    assertThat(a.peer(2).sent().compressionRatio()).isEqualTo(1);
  }

  @Test
  void aMessageThatMustGoAloneEndsTheBatchAndKeepsItsPlace() {
    connect(a, b);
    a.onLoop(() ->
        IntStream.range(0, 5)
            .forEach(i ->
                a.trunk.send(
                    2, TrunkEnvelope.of(i, INBOX).withAlone(i == 2), ByteBuffer.allocate(0))));

    assertThat(Stream.generate(b::take).limit(5).map(each -> each.envelope().source()))
        .containsExactly(0, 1, 2, 3, 4);
    assertThat(a.peer(2).sent().frames()).isEqualTo(3);
  }

  @Test
  void aSingleMessageIsWrittenBeforeTheNextTaskRuns() {
    connect(a, b);
    CompletableFuture<Long> written = new CompletableFuture<>();
    a.onLoop(() -> {
      a.trunk.send(2, 0, INBOX, new byte[1]);
      a.trunk.executor().execute(() -> written.complete(a.peer(2).sent().messages()));
    });

    assertThat(written.join()).isEqualTo(1);
  }

  @Test
  void flushWritesWhileTheTaskStillRuns() {
    connect(a, b, PeerOptions.DEFAULT.withBatch(false));
    a.onLoop(() -> {
      IntStream.range(0, 100).forEach(i -> a.trunk.send(2, i, INBOX, new byte[1]));
      a.trunk.flush();
      waitUntil(() -> b.inbox.size() == 100);
    });
  }

  @Test
  void theTrunkOrTheCallerStampsAMessage() {
    Instant now = Instant.ofEpochSecond(1_000, 5_000);
    End c = trunks.open(Trunk.builder(config(3)).clock(InstantSource.fixed(now)));
    connect(c, b);
    TrunkEnvelope plain = TrunkEnvelope.of(-5, INBOX).withKind(255);
    ByteBuffer payload = ByteBuffer.allocateDirect(3).put(new byte[] {1, 2, 3}).position(1);
    c.trunk.send(2, plain, payload);
    c.trunk.send(2, plain.withStamp(772, 42), new byte[] {1, 2, 3, 4}, 1, 2);

    assertThat(b.take())
        .isEqualTo(
            new Received(
                3, plain.withStamp((int) ProcessHandle.current().pid(), 1_000_000_005), payload));
    assertThat(b.take()).isEqualTo(new Received(3, plain.withStamp(772, 42), payload));
    assertThatThrownBy(() -> plain.withStamp(0, 42)).hasMessageContaining("process id");
  }

  @Test
  void theClocksDifferenceIsShown() {
    End ahead =
        trunks.open(
            Trunk.builder(config(3))
                .clock(InstantSource.offset(InstantSource.system(), Duration.ofHours(1))));
    connect(a, ahead);
    waitUntil(() -> a.peer(3).clock() != null);

    ClockSample clock = Objects.requireNonNull(a.peer(3).clock());
    assertThat(clock.roundTripMicros()).isBetween(0L, 60_000_000L);
    assertThat(Math.abs(clock.offsetMicros() - 3_600_000_000L))
        .isLessThanOrEqualTo(clock.roundTripMicros() / 2 + 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSmallerLimitOnMessagesHoldsInBothDirections(boolean compress) {
    int limit = 3 << 20;
    End c = trunks.open(config(3).withLimits(PATIENT.withMessageBytes(limit)));
    connect(a, c, PeerOptions.DEFAULT.withCompress(compress));

    assertThat(a.trunk.send(3, 0, INBOX, new byte[limit + 1])).isEqualTo(SendResult.TOO_LARGE);
    assertThat(c.trunk.send(1, 0, INBOX, new byte[limit + 1])).isEqualTo(SendResult.TOO_LARGE);
    for (int i = 0; i < 2; i++) {
      ByteBuffer longest = ByteBuffer.wrap(payload(i, limit));
      a.trunk.send(3, TrunkEnvelope.of(0, INBOX).withStamp(1, 1), longest);
      assertThat(c.take().payload()).isEqualTo(longest);
    }
  }

  @Test
  void autobindIsBoundedAndTheSenderSeesRefusals() {
    End c = trunks.open(config(3).withLimits(PATIENT.withEndpoints(1)));
    connect(a, c, PeerOptions.DEFAULT.withAutobind(true));
    IntStream.of(-1, 20, 21).forEach(endpoint -> a.trunk.send(3, 0, endpoint, new byte[1]));
    waitUntil(() -> a.peer(3).refused() == 2 && a.peer(3).acknowledged() == 3);
    assertThat(c.take().envelope().destination()).isEqualTo(20);
    assertThat(c.refusals(Refusal.UNKNOWN_ENDPOINT)).isEqualTo(2);

    c.trunk.unbind(20);
    a.trunk.send(3, 0, 21, new byte[1]);
    assertThat(c.take().envelope().destination()).isEqualTo(21);
  }

  @Test
  void anUnboundEndpointOrAFailingReceiverCostsOnlyItsMessage() {
    connect(a, b);
    b.trunk.bind(
        8,
        _ -> {
          throw new IllegalStateException("broken");
        });
    a.trunk.send(2, 0, 9, new byte[1]);
    b.trunk.bind(
        10,
        _ -> {
          throw new StackOverflowError();
        });
    a.trunk.send(2, 0, 8, new byte[1]);
    a.trunk.send(2, 0, 10, new byte[1]);
    a.assertReaches(b);

    assertThat(b.warnings.get(0))
        .isEqualTo("unknown endpoint: peer 1 sent to endpoint 9, but it is not bound");
    assertThat(b.warnings.get(1)).contains("callback failed", "broken");
    assertThat(b.refusals(Refusal.CALLBACK_FAILED)).isEqualTo(2);
  }

  @Test
  void concurrentSendersKeepTheirOrderThroughAFullQueueAndChangingOptions() {
    End c = trunks.open(config(3).withLimits(PATIENT.withQueueBytes(200_000)));
    connect(c, b);
    int count = 3_000;
    int[] next = new int[3];
    IntStream.range(0, next.length)
        .forEach(source ->
            Thread.ofPlatform()
                .daemon()
                .start(() -> {
                  for (int i = 0; i < count; i++) {
                    byte[] payload =
                        ByteBuffer.allocate(i % 97 == 0 ? 20_000 : 4 + i % 300).putInt(i).array();
                    waitUntil(() -> c.trunk.send(2, source, INBOX, payload) == SendResult.QUEUED);
                  }
                }));

    List<Arguments> options = combinations().toList();
    for (int i = 0; i < next.length * count; i++) {
      Received received = b.take();
      assertThat(received.payload().getInt()).isEqualTo(next[received.envelope().source()]++);
      if (i % 150 == 0) {
        c.trunk.putPeer(
            new PeerConfig(2, b.trunk.address(), (PeerOptions) options.get(i / 150).get()[0]));
      }
    }
    waitUntil(() -> c.peer(2).queuedBytes() == 0);
  }

  @Test
  void aSlowPeerFillsItsOwnQueueAndNobodyElses() {
    End slow = trunks.open(3);
    connect(a, b);
    connect(a, slow);
    Semaphore resume = new Semaphore(0);
    slow.trunk.executor().execute(resume::acquireUninterruptibly);
    byte[] block = new byte[BLOCK];
    AtomicInteger queued = new AtomicInteger();
    try {
      a.onLoop(() -> {
        while (a.trunk.send(3, 0, INBOX, block) == SendResult.QUEUED) {
          queued.incrementAndGet();
          a.trunk.flush();
        }
      });
      assertThat(a.peer(3).queuedBytes()).isBetween(PATIENT.highWaterBytes(), PATIENT.queueBytes());
      assertThat(a.peer(3).dropped()).isEqualTo(1);
      assertThat(a.trunk.isWritable(3)).isFalse();
      assertThat(a.trunk.isWritable(2)).isTrue();
      a.assertReaches(b);
    } finally {
      resume.release();
    }
    waitUntil(() -> slow.inbox.size() == queued.get() && a.events.contains("writable 3"));
    assertThat(a.trunk.isWritable(3)).isTrue();
  }

  @Test
  void closeWritesWhatIsQueued() {
    connect(a, b, PeerOptions.DEFAULT.withBatch(false));
    a.onLoop(() -> {
      IntStream.range(0, 200).forEach(i -> a.trunk.send(2, i, INBOX, new byte[10]));
      a.trunk.close();
    });

    waitUntil(() -> b.events.contains("down 1: trunk 1 was closed"));
    assertThat(b.inbox).hasSize(200);
    assertThat(a.trunk.send(2, 0, INBOX, new byte[1])).isEqualTo(SendResult.CLOSED);
  }
}
