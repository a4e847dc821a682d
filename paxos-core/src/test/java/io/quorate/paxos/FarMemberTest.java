package io.quorate.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Member 3 is far from the others, and is cut off for a while under a steady load of writes. */
@Tag("slow")
final class FarMemberTest {

  private static final int FAR = 3;
  private static final String VALUE = "x".repeat(500);

  private record Sent(int to, Envelope envelope) {}

  private final List<Replica> replicas = new ArrayList<>();
  private final Map<Long, List<Sent>> arrivals = new HashMap<>();
  private int farHopMs = 10;
  private int writesPerMs = 5;

  /** With 8,000 keys the state has 4 MB. */
  private int keys = 8_000;

  private boolean isCutOff;
  private long nowMs;
  private long sequence;

  @Tag("long")
  @Test
  void itCatchesUpUnderLoadAfterASecondAway() {
    startAndCutOff(Limits.DEFAULT, 1_000);
    assertThat(lag()).isGreaterThan(Limits.DEFAULT.windowSlots());

    run(3_000);

    assertThat(replica(1).nextSlot()).isGreaterThan(sequence - 100);
    assertThat(hasCaughtUp()).as("it lags by %d slots", lag()).isTrue();
  }

  /** {@code -Dschedules=N} draws more. */
  static LongStream seeds() {
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("schedules", Rounds.of(12)));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("seeds")
  void atAnyDistanceAndLoadItCatchesUpOrSaysThatTheStateIsTooLarge(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    farHopMs = random.nextInt(1, 21);
    writesPerMs = random.nextInt(1, 7);
    keys = random.nextInt(100, 8_001);
    boolean isStateTooLarge = random.nextInt(4) == 0;
    Limits limits = Limits.DEFAULT.withWindowSlots(1 << random.nextInt(9, 13));
    int windowMs = limits.windowSlots() / writesPerMs;
    if (isStateTooLarge) {
      startAndCutOff(limits.withSnapshotBytesMax(keys * VALUE.length() / 2), 2 * windowMs);
    } else {
      startAndCutOff(limits, random.nextInt(2 * windowMs));
    }

    // A member that needs several snapshots may report its lag for a while, and still catch up.
    BooleanSupplier isOver =
        isStateTooLarge ? () -> replica(FAR).trouble() != null : this::hasCaughtUp;
    for (int left = 200; left > 0 && !isOver.getAsBoolean(); left--) {
      run(100);
    }

    String replay =
        "replay: mvn -q -pl paxos-core test -Dtest=FarMemberTest -Dschedules=1 -Dseed=" + seed;
    if (isStateTooLarge) {
      assertThat(replica(FAR).trouble()).as(replay).contains("stays behind");
    } else {
      assertThat(hasCaughtUp()).as("%s; %s", replica(FAR).trouble(), replay).isTrue();
    }
    assertThat(replica(1).nextSlot()).as(replay).isGreaterThan(sequence - 100);
  }

  /** Writes every key once, and then goes on for this long without the far member. */
  private void startAndCutOff(Limits limits, int awayMs) {
    for (int node = 1; node <= FAR; node++) {
      ReplicaConfig config = ReplicaConfig.of(node, FAR).withLimits(limits);
      replicas.add(new Replica(config, new KeyValueMachine(), new SplittableRandom(node)));
    }
    replicas.forEach(each -> step(each, new Event.Booted()));
    run(keys / writesPerMs);
    isCutOff = true;
    run(awayMs);
    isCutOff = false;
  }

  /** True if it lacks only the slots that are on their way. */
  private boolean hasCaughtUp() {
    return lag() <= 2L * farHopMs * writesPerMs;
  }

  private long lag() {
    return replica(1).nextSlot() - replica(FAR).nextSlot();
  }

  private Replica replica(int node) {
    return replicas.get(node - 1);
  }

  /** A tick is a millisecond. */
  private void run(int ms) {
    for (int left = ms; left > 0; left--) {
      List<Sent> due = arrivals.remove(++nowMs);
      if (due != null) {
        due.forEach(sent -> step(replica(sent.to()), new Event.Received(sent.envelope())));
      }
      replicas.forEach(each -> step(each, new Event.Ticked()));
      for (int write = 0; write < writesPerMs; write++) {
        String command = "put k" + (++sequence % keys) + " " + VALUE;
        step(replica(1), new Event.Proposed(Value.of(7, sequence, command.getBytes(UTF_8))));
      }
    }
  }

  private void step(Replica replica, Event event) {
    for (Effect effect : replica.step(event)) {
      if (effect instanceof Effect.Send(int to, Message message)) {
        send(to, replica.envelope(message));
      } else if (effect instanceof Effect.Broadcast(Message message)) {
        replica.audience().forEach(to -> send(to, replica.envelope(message)));
      }
    }
  }

  private void send(int to, Envelope envelope) {
    boolean isFar = to == FAR || envelope.sender() == FAR;
    if (!(isFar && isCutOff)) {
      arrivals
          .computeIfAbsent(nowMs + (isFar ? farHopMs : 1), _ -> new ArrayList<>())
          .add(new Sent(to, envelope));
    }
  }
}
