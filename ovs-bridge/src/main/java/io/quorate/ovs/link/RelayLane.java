package io.quorate.ovs.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Link;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.link.Medium;
import io.quorate.ovs.port.RawPort;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One direction of a link: takes frames from one interface and gives them to another. */
final class RelayLane implements Medium.Arrivals {

  /** Offset from {@link System#nanoTime} to nanoseconds since 1970. */
  private static final long WALL_TIME_NS = wallTimeLead();

  private final int number;
  private final Link link;
  private final String from;
  private final String to;
  private final RawPort in;
  private final RawPort out;
  private final Medium medium;
  private final FramesInFlight due;
  private final @Nullable LinkTap tap;
  private final long[] dropped = new long[DropReason.CODES];

  private boolean carrier = true;
  private boolean isUnflushed;

  /** Counts carrier losses; a frame that was sent under another count is lost. */
  private int epoch;

  private long admittedNs = Long.MIN_VALUE;
  private long received;
  private long duplicates;
  private long forwarded;

  RelayLane(
      int number,
      Link link,
      boolean forth,
      boolean ofServiceHost,
      RawPort in,
      RawPort out,
      SeededRandom random,
      FramesInFlight due,
      @Nullable LinkTap tap) {
    this.number = number;
    this.link = link;
    this.from = forth ? link.a() : link.b();
    this.to = forth ? link.b() : link.a();
    this.in = in;
    this.out = out;
    this.medium = new Medium(random, link, from + "->" + to, ofServiceHost);
    this.due = due;
    this.tap = tap;
  }

  Link link() {
    return link;
  }

  RawPort in() {
    return in;
  }

  String from() {
    return from;
  }

  String to() {
    return to;
  }

  Medium medium() {
    return medium;
  }

  /** Takes a frame that has waited for the relay for so long. */
  void take(long nowNs, long waitedNs, byte[] frame) {
    received++;
    if (!carrier) {
      drop(frame, DropReason.NO_CARRIER);
      return;
    }
    admittedNs = Math.max(admittedNs, nowNs - waitedNs);
    DropReason lost = medium.admit(admittedNs, frame.length);
    if (lost != null) {
      drop(frame, lost);
      return;
    }
    if (tap != null) {
      tap.sent(number, wallTimeNs(), frame);
    }
    medium.carry(frame, this);
  }

  @Override
  public void at(long arrivalNs, int alterations, byte[] frame) {
    if ((alterations & Medium.DUPLICATE) != 0) {
      duplicates++;
    }
    int sentIn = epoch;
    if (!due.add(arrivalNs, () -> arrive(sentIn, alterations, frame))) {
      drop(frame, DropReason.QUEUE_FULL);
    }
  }

  private void arrive(int sentEpoch, int alterations, byte[] frame) {
    if (sentEpoch != epoch) {
      drop(frame, DropReason.CARRIER_LOST);
      return;
    }
    forwarded++;
    if (tap != null) {
      tap.delivered(number, wallTimeNs(), frame, alterations);
    }
    out.send(frame, frame.length);
    isUnflushed = true;
  }

  /** Sends the frames that have arrived, if any. */
  void flush() {
    if (isUnflushed) {
      isUnflushed = false;
      out.flush();
    }
  }

  private static long wallTimeLead() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
  }

  private static long wallTimeNs() {
    return WALL_TIME_NS + System.nanoTime();
  }

  private void drop(byte[] frame, DropReason reason) {
    dropped[reason.code()]++;
    if (tap != null) {
      tap.dropped(number, wallTimeNs(), frame, reason);
    }
  }

  void setCarrier(boolean up) {
    carrier = up;
    if (!up) {
      epoch++;
      medium.clear();
    }
  }

  LaneFigures figures() {
    Map<DropReason, Long> drops = new LinkedHashMap<>();
    long lost = 0;
    for (DropReason reason : DropReason.values()) {
      drops.put(reason, dropped[reason.code()]);
      lost += dropped[reason.code()];
    }
    return new LaneFigures(
        link.name(),
        from,
        to,
        carrier,
        received,
        forwarded,
        received + duplicates - forwarded - lost,
        medium.duplicated(),
        medium.corrupted(),
        medium.reordered(),
        drops,
        in.statistics().kernelDrops(),
        out.statistics().unsent());
  }
}
