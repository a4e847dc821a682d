package io.quorate.fabric.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.NthFrame;
import io.quorate.fabric.packet.Ipv4;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Models one direction of a link; the caller supplies the time. A frame is queued, serialised and
 * delayed by a random latency. A frame with a shorter latency overtakes others, unless the latency
 * is {@link Latency.InOrder}, or the link is a service host's. Of the faults, only a reordering
 * changes the order.
 *
 * <p>Impairments compose: delays add up, the longest hold applies, and the probabilities of loss,
 * duplication, corruption and reordering are independent. The stages are queue, block, link loss,
 * injected loss and duplication, then corruption, delay and reordering for each copy. Not
 * thread-safe.
 */
public final class Medium {

  /** Alteration of a frame: one of its bits was flipped. */
  public static final int CORRUPTED = 1;

  /** Alteration of a frame: it is the second copy of a frame. */
  public static final int DUPLICATE = 2;

  /** Alteration of a frame: it was held back. */
  public static final int HELD = 4;

  @FunctionalInterface
  public interface Arrivals {

    /**
     * Schedules the arrival of one copy of a frame.
     *
     * @param arrivalNs arrival time, on the clock of {@link #admit}
     * @param alterations bit set of {@link #CORRUPTED}, {@link #DUPLICATE} and {@link #HELD}
     * @param frame the original frame or a corrupted copy
     */
    void at(long arrivalNs, int alterations, byte[] frame);
  }

  private final String name;
  private final double linkLoss;
  private final LatencyDraw latency;
  private final @Nullable LatencyDrift drift;
  private final boolean keepsOrder;
  private final Transmitter queue;
  private final SeededRandom lossRandom;
  private final SeededRandom faultRandom;
  private final ChosenFrames chosen;

  private final List<Impairment> impairments = new ArrayList<>();
  private boolean blocked;
  private double faultLoss;
  private double duplication;
  private double reordering;
  private long holdNs;
  private long extraNs;
  private double corruption;

  private long departureNs;
  private long lastArrivalNs;

  /** When the last frame would have arrived without any latency. */
  private long lastStartNs;

  private long duplicated;
  private long corrupted;
  private long reordered;

  /**
   * One direction of a link.
   *
   * @param random the run's generator, from which this one splits its own
   * @param name {@code from->to}, the names of the nodes
   * @param ofServiceHost true if an end is a service host, whose feed needs frames in order
   */
  public Medium(SeededRandom random, Link link, String name, boolean ofServiceHost) {
    this.name = name;
    this.linkLoss = link.loss();
    // Separate generators, so that a fault does not change the latencies of the frames it spares.
    String component = component(link, name);
    this.latency = LatencyDraw.of(link.latency(), random.split(component + "/latency"));
    boolean isInOrder = link.latency() instanceof Latency.InOrder;
    this.keepsOrder = isInOrder || ofServiceHost;
    this.drift =
        ofServiceHost && !isInOrder && !(link.latency() instanceof Latency.Constant)
            ? new LatencyDrift(link.latency(), latency, random.split(component + "/drift"))
            : null;
    this.lossRandom = random.split(component + "/loss");
    this.faultRandom = random.split(component + "/fault");
    this.queue =
        link.burstBytes() > 0
            ? new TokenBucket(link)
            : new TransmitQueue(link.bitsPerSecond(), link.queueFrames());
    this.chosen = new ChosenFrames(name.startsWith(link.a() + "->") ? link.a() : link.b());
  }

  private static String component(Link link, String name) {
    return "link/" + link.name() + "/" + name;
  }

  /**
   * Predicts which of the first {@code count} frames from one end a random fault strikes. That is
   * exact if no other random fault has acted on the link.
   *
   * @param random the run's generator
   */
  public static List<NthFrame> struck(
      SeededRandom random, Link link, String sender, Fault.OfFrames fault, int count) {
    String name = sender + "->" + (sender.equals(link.a()) ? link.b() : link.a());
    SeededRandom draws = random.split(component(link, name) + "/fault");
    List<NthFrame> struck = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      if (draws.chance(fault.probability())) {
        struck.add(new NthFrame(sender, number));
        if (fault instanceof Fault.Reordering reordering) {
          var _ = draws.nextLong(reordering.holdNs());
        } else if (fault instanceof Fault.Corruption) {
          var _ = draws.nextInt(); // The bit.
        }
      }
    }
    return struck;
  }

  /** Frames that wait for the transmitter at that time. */
  public int waiting(long nowNs) {
    return queue.waiting(nowNs);
  }

  /** True if a frame sent at that time would find a place in the queue. */
  public boolean hasRoom(long nowNs) {
    return queue.hasRoom(nowNs);
  }

  /**
   * Queues a frame. Unless it is dropped, call {@link #carry} next.
   *
   * @param nowNs must not decrease between calls
   * @return why the frame was dropped, or null
   */
  public @Nullable DropReason admit(long nowNs, int frameBytes) {
    boolean isShaped = queue instanceof TokenBucket;
    if (isShaped && lossRandom.chance(linkLoss)) {
      return DropReason.LINK_LOSS; // netem drops a frame before that has cost any tokens.
    }
    departureNs = queue.departureNs(nowNs, frameBytes);
    if (departureNs == Transmitter.FULL) {
      return DropReason.QUEUE_FULL;
    } else if (blocked) {
      return DropReason.BLOCKED;
    } else if (!isShaped && lossRandom.chance(linkLoss)) {
      return DropReason.LINK_LOSS;
    }
    chosen.countFrame();
    return faultRandom.chance(faultLoss) || chosen.suffers(FrameHarm.DROP)
        ? DropReason.FAULT_LOSS
        : null;
  }

  /** Schedules the arrival of the frame that was just admitted. */
  public void carry(byte[] frame, Arrivals arrivals) {
    if (faultRandom.chance(duplication) || chosen.suffers(FrameHarm.DUPLICATE)) {
      duplicated++;
      launch(frame, 0, arrivals);
      launch(frame, DUPLICATE, arrivals);
    } else {
      launch(frame, 0, arrivals);
    }
  }

  private void launch(byte[] sent, int duplicate, Arrivals arrivals) {
    byte[] frame = sent;
    int alterations = duplicate;
    if (faultRandom.chance(corruption)) {
      corrupted++;
      alterations |= CORRUPTED;
      frame = withOneBitFlipped(sent);
    }
    long latencyNs = drift == null ? latency.nextNs() : drift.atNs(departureNs);
    long startNs = departureNs + extraNs + chosen.delayNs(FrameHarm.DELAY);
    long arrivalNs =
        keepsOrder
            ? Math.max(lastArrivalNs, startNs + latencyNs)
            : Math.max(lastStartNs, startNs) + latencyNs;
    if (duplicate == 0 && queue instanceof TokenBucket bucket) {
      bucket.holdUntil(departureNs + latencyNs);
    }
    long heldNs =
        faultRandom.chance(reordering)
            ? 1 + faultRandom.nextLong(holdNs)
            : chosen.delayNs(FrameHarm.HOLD);
    if (heldNs > 0) {
      reordered++;
      alterations |= HELD;
      arrivalNs += heldNs;
    } else {
      lastArrivalNs = arrivalNs;
      lastStartNs = Math.max(lastStartNs, startNs);
    }
    arrivals.at(arrivalNs, alterations, frame);
  }

  /**
   * Only the first fragment is damaged beyond its headers. Flips in two fragments of a datagram
   * could cancel out in the UDP checksum, whereas Ethernet would drop both fragments.
   */
  private byte[] withOneBitFlipped(byte[] frame) {
    byte[] flipped = frame.clone();
    int ip = Ipv4.at(frame);
    int bytes = ip >= 0 && Ipv4.isLaterFragment(frame, ip) ? ip + Ipv4.HEADER_BYTES : frame.length;
    int bit = faultRandom.nextInt(bytes * 8);
    flipped[bit >>> 3] ^= (byte) (0x80 >>> (bit & 7));
    return flipped;
  }

  /** When the last frame arrives that was not held back. */
  public long lastArrivalNs() {
    return lastArrivalNs;
  }

  /** Empties the queue after carrier loss. */
  public void clear() {
    queue.clear();
    lastArrivalNs = 0;
    lastStartNs = 0;
  }

  /** Adds an impairment to the active ones. */
  public void impose(Impairment impairment) {
    impairments.add(impairment);
    if (impairment instanceof Impairment.Chosen(Fault.Frames fault)) {
      chosen.begin(fault);
    }
    compose();
  }

  /**
   * Removes one occurrence of an impairment.
   *
   * @throws IllegalArgumentException if it is not active
   */
  public void lift(Impairment impairment) {
    if (!impairments.remove(impairment)) {
      throw new IllegalArgumentException(impairment + " was not imposed on " + name);
    }
    if (impairment instanceof Impairment.Chosen(Fault.Frames fault)) {
      chosen.end(fault);
    }
    compose();
  }

  /** True if this active fault has harmed a frame. Ask before {@link #lift}. */
  public boolean hasStruck(Fault.Frames fault) {
    return chosen.hasStruck(fault);
  }

  public List<Impairment> impairments() {
    return List.copyOf(impairments);
  }

  private void compose() {
    blocked = false;
    faultLoss = 0;
    duplication = 0;
    reordering = 0;
    holdNs = 0;
    extraNs = 0;
    corruption = 0;
    for (Impairment impairment : impairments) {
      switch (impairment) {
        case Impairment.Block() -> blocked = true;
        case Impairment.Loss(double p) -> faultLoss = either(faultLoss, p);
        case Impairment.Duplication(double p) -> duplication = either(duplication, p);
        case Impairment.Reordering(double p, long hold) -> {
          reordering = either(reordering, p);
          holdNs = Math.max(holdNs, hold);
        }
        case Impairment.Delay(long extra) -> extraNs += extra;
        case Impairment.Corruption(double p) -> corruption = either(corruption, p);
        case Impairment.Chosen _ -> {}
      }
    }
  }

  /** Probability of at least one of two independent events. */
  private static double either(double p, double q) {
    return 1.0 - (1.0 - p) * (1.0 - q);
  }

  /** Frames that were duplicated. */
  public long duplicated() {
    return duplicated;
  }

  /** Copies in which a bit was flipped. */
  public long corrupted() {
    return corrupted;
  }

  /** Copies that were held back. */
  public long reordered() {
    return reordered;
  }
}
