package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.scenario.Spared;
import io.quorate.sim.ServedPort;
import io.quorate.sim.Simulator;
import io.quorate.sim.invariant.RightAnswers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ServerHabit}s of one service that depend on a server's host, its start or the time.
 */
final class HabitsOfHosts implements Observer {

  /** A signature is valid for so long. */
  private static final long VALID_NS = 20_000_000;

  private static final long LATE_NS = 600_000_000;
  private static final int LATE_ONE_IN = 256;
  private static final int RANDOM_ONE_IN = 64;
  private static final int SMALL_SOCKET_BYTES = 32 << 10;

  /** A few requests may overlap anew, whose replies no switch has remembered. */
  private static final int OVERLAPS_MAX = 100;

  /**
   * The number of requests from which a test expects Quorate to detect a server that wrongly keeps
   * its state across a restart. Such a server executes replayed requests twice, and replies
   * wrongly.
   */
  private static final int TELLING_REQUESTS = 32;

  private final Simulator simulator;
  private final Set<ServerHabit> habits;
  private final SeededRandom random;
  private final IntSupplier ordered;
  private final ViolationSink report;

  /** By the hash of a request, when any server first had it. */
  private final Map<Integer, Long> firstNs = new TreeMap<>();

  /** By the hash of a datagram, the number of the first request that it has answered. */
  private final Map<Integer, Long> firstAnswered = new TreeMap<>();

  final WrongReplays replays;

  /**
   * True once a simulated server has misbehaved on purpose: it has refused a request as expired,
   * put a random bit into a reply, or kept its state across a restart.
   */
  private boolean hasDeviated;

  /** By index, the requests that some host's first server has had, and that overlapped one. */
  private final BitSet arrived = new BitSet();

  private final BitSet waited = new BitSet();

  /** A saved state is a list of requests only here. A real one has no signatures that expire. */
  private boolean isLoading;

  /** The number of the latest request whose reply a client has got. */
  private long answeredUpTo;

  /** {@code ordered} counts the requests that Paxos has ordered. */
  HabitsOfHosts(
      Simulator simulator,
      Set<ServerHabit> habits,
      long seed,
      IntSupplier ordered,
      ViolationSink report) {
    this.ordered = ordered;
    this.simulator = simulator;
    this.habits = habits;
    this.random = new SeededRandom(seed).split("habits");
    this.report = report;
    this.replays =
        new WrongReplays(
            simulator,
            habits.contains(ServerHabit.WRONG_REPLAY),
            new SeededRandom(seed).split("wrong replays"),
            report);
  }

  @Override
  public void answered(byte[] frame) {
    int udp = firstAnswered.isEmpty() ? -1 : Udp.at(frame);
    if (udp >= 0 && Udp.isIntact(frame, Ipv4.at(frame), udp)) {
      int reply = Arrays.hashCode(Udp.payload(frame, udp));
      answeredUpTo = Math.max(answeredUpTo, firstAnswered.getOrDefault(reply, 0L));
    }
  }

  /**
   * Wraps a starting server's service to add the scenario's misbehaviour, such as random replies.
   * {@code number} supplies the sequence number of the request being handled.
   */
  UdpService started(String host, UdpService service, LongSupplier number) {
    boolean hasClock = habits.contains(ServerHabit.CLOCK);
    if (!hasClock
        && !habits.contains(ServerHabit.RANDOM)
        && !habits.contains(ServerHabit.WRONG_REPLAY)) {
      return service;
    }
    long startNs = simulator.nowNs();
    long answeredAtStart = answeredUpTo;
    WrongReplays.Replay replay = replays.started(host, service);
    return new UdpService() {
      @Override
      public byte @Nullable [] answer(byte[] request) {
        return replay.answer(number.getAsLong(), request, answerInTime(request), isLoading);
      }

      private byte @Nullable [] answerInTime(byte[] request) {
        long signedNs = firstNs.computeIfAbsent(Arrays.hashCode(request), _ -> simulator.nowNs());
        if (!hasClock
            || isLoading
            || signedNs + VALID_NS >= startNs
            || Spared.EXPIRY_BEFORE_ANY_REPLY.when(number.getAsLong() > answeredAtStart)) {
          byte[] reply = service.answer(request);
          if (hasClock && reply != null) {
            service
                .datagrams(reply)
                .forEach(
                    each -> firstAnswered.putIfAbsent(Arrays.hashCode(each), number.getAsLong()));
          }
          return reply;
        }
        hasDeviated = true;
        return bytes(new String(request, StandardCharsets.ISO_8859_1) + " error expired");
      }

      @Override
      public List<byte[]> datagrams(byte[] reply) {
        List<byte[]> datagrams = new ArrayList<>(service.datagrams(reply));
        if (habits.contains(ServerHabit.RANDOM)) {
          hasDeviated |= isOneIn(RANDOM_ONE_IN, reply);
          datagrams.add(
              bytes(RightAnswers.NONCE + (isOneIn(RANDOM_ONE_IN, reply) ? random.nextInt(2) : 0)));
        }
        return datagrams;
      }

      @Override
      public long stateDigest() {
        return service.stateDigest();
      }
    };
  }

  /**
   * True once some simulated server has misbehaved on purpose, so that replicas may give different
   * replies to the same requests.
   */
  boolean hasDeviated() {
    return hasDeviated || replays.hasSpoiled();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static boolean isOneIn(int all, byte[] bytes) {
    return SeededRandom.mix(Arrays.hashCode(bytes) + 1L) % all == 0;
  }

  ServedPort.Manner of(String host, ServerWatch watch) {
    return new Manner(host, watch, habits.contains(ServerHabit.KEPT_FILES) && random.nextBoolean());
  }

  private final class Manner implements ServedPort.Manner {
    private final String host;
    private final ServerWatch watch;
    private boolean showsFiles;

    /** The index of the latest request that any server of this host has had. */
    private long latest;

    private boolean isFirst = true;

    /** How many requests the server is fed again. The later ones are new to this host. */
    private long replayed;

    /** The hashes of the requests whose replies were put off once. */
    private final Set<Integer> putOff = new TreeSet<>();

    /**
     * The requests that overlapped no other at first, and those of them that waited for this one.
     */
    private int apart;

    private int overlaps;

    Manner(String host, ServerWatch watch, boolean showsFiles) {
      this.host = host;
      this.watch = watch;
      this.showsFiles = showsFiles;
    }

    @Override
    public int bufferBytes() {
      return habits.contains(ServerHabit.SMALL_SOCKET)
          ? SMALL_SOCKET_BYTES
          : ServedPort.Manner.super.bufferBytes();
    }

    @Override
    public void overflowed() {
      watch.overflowed(host);
    }

    @Override
    public void ended() {
      watch.ended(host);
    }

    @Override
    public boolean keepsSocket() {
      return habits.contains(ServerHabit.KEPT_SOCKET);
    }

    @Override
    public boolean isConnected() {
      return habits.contains(ServerHabit.CONNECTED);
    }

    @Override
    public boolean keepsState() {
      return habits.contains(ServerHabit.KEPT_FILES);
    }

    @Override
    public String keptFile() {
      return showsFiles && !isFirst ? "journal" : "";
    }

    @Override
    public void restarted() {
      watch.restarted(host);
      isFirst = false;
      replayed = latest + 1;
      hasDeviated |= keepsState();
      showsFiles |= Spared.STATE_THAT_NOTHING_SHOWS.when(keepsState() && latest < TELLING_REQUESTS);
      putOff.clear();
      apart = 0;
      overlaps = 0;
    }

    @Override
    public void loads(boolean on) {
      isLoading = on;
    }

    @Override
    public boolean putsOff(byte[] request, Runnable send) {
      boolean isLate =
          habits.contains(ServerHabit.LATE)
              && isOneIn(LATE_ONE_IN, request)
              && putOff.add(Arrays.hashCode(request));
      if (isLate) {
        simulator.after(LATE_NS, send);
      }
      return isLate;
    }

    @Override
    public void sent(long index) {
      if (isFirst) {
        waited.set((int) index + 1, Math.max((int) index + 1, ordered.getAsInt()));
      }
    }

    @Override
    public void arrived(long index, boolean isBusy) {
      int at = (int) index;
      latest = Math.max(latest, index);
      if (isFirst) {
        arrived.set(at);
        waited.set(at, isBusy || waited.get(at));
      } else if (habits.contains(ServerHabit.BATCHES)
          && at < replayed
          && arrived.get(at)
          && !waited.get(at)) {
        apart++;
        overlaps += isBusy ? 1 : 0;
        if (overlaps > OVERLAPS_MAX && 10 * overlaps > 9 * apart) {
          report.violation(
              Invariant.FED_AS_FIRST
                  .broken(
                      "%s was fed again, and committed %s of %s requests together that the first servers had one by one"
                          .formatted(host, overlaps, apart))
                  .at(host));
          overlaps = 0;
        }
      }
    }
  }
}
