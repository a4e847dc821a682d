package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Link;
import io.quorate.fabric.link.Impairment;
import io.quorate.fabric.link.LatencyDraw;
import io.quorate.fabric.link.TokenBucket;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One direction of what the kernels' TCP makes of a client's link: all arrives once and in order,
 * and a fault only delays it.
 */
final class Pipe {
  private static final long RETRANSMIT_NS = 5_000_000;
  private static final int CUT_ONE_IN = 4;

  /** The pieces of a write that was cut arrive up to so far apart. */
  private static final long GAP_NS = 50_000;

  private static final int PIECE_BYTES_MAX = 1 << 13;
  private static final int SEGMENT_BYTES = 1_460;

  private record Flight(long dueNs, Runnable arrival) {}

  private final Simulator simulator;
  private final SeededRandom random;
  private final Link link;
  private final Lane lane;
  private final Lane reverse;
  private final SwitchNode edge;
  private final LatencyDraw latency;
  private final @Nullable TokenBucket bucket;
  private final ArrayDeque<Flight> flights = new ArrayDeque<>();
  private final boolean cuts;
  private boolean isScheduled;
  private boolean isHeld;

  Pipe(
      Simulator simulator,
      SeededRandom random,
      Cable cable,
      FabricNode from,
      SwitchNode edge,
      boolean cuts) {
    this.cuts = cuts;
    this.simulator = simulator;
    this.random = random;
    this.link = cable.link();
    this.lane = cable.from(from);
    this.reverse = cable.from(lane.to());
    this.edge = edge;
    this.latency = LatencyDraw.of(link.latency(), random);
    this.bucket = link.burstBytes() > 0 ? new TokenBucket(link) : null;
  }

  /** Sends bytes. In a disturbed run they arrive in pieces of any length, with gaps. */
  void send(byte[] bytes, Consumer<byte[]> arrival) {
    for (int at = 0; at < bytes.length; ) {
      int most = Math.min(PIECE_BYTES_MAX, bytes.length - at);
      int length = cuts && random.nextInt(CUT_ONE_IN) == 0 ? 1 + random.nextInt(most) : most;
      byte[] piece = Arrays.copyOfRange(bytes, at, at + length);
      boolean isWire = bucket == null && link.bitsPerSecond() > 0;
      long wireNs = isWire ? 8_000_000_000L * length / link.bitsPerSecond() : 0;
      long gapNs = at == 0 || !cuts ? 0 : random.nextLong(GAP_NS);
      add(departureNs(length), wireNs + gapNs, () -> arrival.accept(piece));
      at += length;
    }
  }

  /** Sends a segment without bytes. */
  void signal(Runnable arrival) {
    add(simulator.nowNs(), 0, arrival);
  }

  /** When a token bucket lets the last segment of so many bytes pass. */
  private long departureNs(int bytes) {
    long departureNs = simulator.nowNs();
    for (int left = bytes; bucket != null && left > 0; left -= SEGMENT_BYTES) {
      departureNs = bucket.departureNs(simulator.nowNs(), Math.min(left, SEGMENT_BYTES));
    }
    return departureNs;
  }

  private void add(long departureNs, long spacingNs, Runnable arrival) {
    long dueNs = departureNs + latency.nextNs();
    for (Impairment each : lane.impairments()) {
      dueNs += each instanceof Impairment.Delay(long extraNs) ? extraNs : 0;
    }
    long lastNs = flights.isEmpty() ? 0 : flights.getLast().dueNs();
    flights.add(new Flight(Math.max(dueNs, lastNs) + spacingNs, arrival));
    schedule(0);
  }

  /** The sender resets the connection, so any part of what is under way has never left it. */
  void dropUnsent() {
    for (int left = random.nextInt(flights.size() + 1); left > 0; left--) {
      flights.removeLast();
    }
  }

  /** While the receiver does not read, nothing arrives. */
  void hold(boolean on) {
    isHeld = on;
    schedule(0);
  }

  private void schedule(long leastNs) {
    if (!isScheduled && !isHeld && !flights.isEmpty()) {
      isScheduled = true;
      simulator.at(Math.max(simulator.nowNs() + leastNs, flights.getFirst().dueNs()), this::arrive);
    }
  }

  private void arrive() {
    boolean arrives = !isHeld && passes();
    if (arrives) {
      flights.remove().arrival().run();
    }
    isScheduled = false;
    schedule(arrives ? 0 : RETRANSMIT_NS);
  }

  private boolean passes() {
    return edge.isRunning()
        && lane.carrier()
        && !random.chance(link.loss())
        && lane.impairments().stream().noneMatch(this::loses)
        && !reverse.impairments().contains(new Impairment.Block());
  }

  private boolean loses(Impairment impairment) {
    return switch (impairment) {
      case Impairment.Block _ -> true;
      case Impairment.Loss(double probability) -> random.chance(probability);
      case Impairment.Corruption(double probability) -> random.chance(probability);
      default -> false;
    };
  }
}
