package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.sim.Simulator;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a restarted host serves again only if its replay of the log has reproduced every
 * reply that clients received. To test that rule, a scenario can also make this class corrupt or
 * drop one reply in most replays.
 */
final class WrongReplays implements Observer {
  /**
   * Limits how rarely the simulator corrupts or drops a reply during a log replay. The probability
   * per reply is 1 in 2^n, and each server picks n at random from 0 to this limit.
   */
  private static final int RARITY_BITS_MAX = 9;

  private final Simulator simulator;
  private final boolean spoils;
  private final SeededRandom random;
  private final ViolationSink report;
  private final Reassembly fragments = new Reassembly();

  /** Maps the bytes of each reply datagram to the time at which a client first received them. */
  private final Map<String, Long> gotNs = new LinkedHashMap<>();

  /**
   * Maps each request to its original reply: the datagrams of the first server that executed the
   * request.
   */
  private final Map<String, List<String>> firstReplies = new LinkedHashMap<>();

  /**
   * Maps each host's name to the record of the replies of the server that now runs on that host.
   */
  private final Map<String, Replay> replays = new TreeMap<>();

  private boolean hasSpoiled;

  WrongReplays(Simulator simulator, boolean spoils, SeededRandom random, ViolationSink report) {
    this.simulator = simulator;
    this.spoils = spoils;
    this.random = random;
    this.report = report;
  }

  @Override
  public void answered(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0 || replays.isEmpty()) {
      return;
    }
    byte[] whole = Ipv4.isFragment(frame, ip) ? fragments.add(frame, ip, 0) : frame;
    int udp = whole == null ? -1 : Udp.at(whole, ip);
    if (whole != null && udp >= 0 && Udp.isIntact(whole, ip, udp)) {
      gotNs.putIfAbsent(text(Udp.payload(whole, udp)), simulator.nowNs());
    }
  }

  boolean hasSpoiled() {
    return hasSpoiled;
  }

  /** Begins to record the replies of a server that has just started on this host. */
  Replay started(String host, UdpService service) {
    Replay replay = new Replay(service);
    replays.put(host, replay);
    return replay;
  }

  /**
   * Reports a violation for each reply that a client received, but that the host did not reproduce
   * when it replayed the log. Call when the host serves again, with the number of requests
   * replayed.
   */
  void cameBack(String host, long requests) {
    Replay replay = replays.get(host);
    if (replay == null) {
      return;
    }
    replay.lacking.forEach((datagram, number) -> {
      if (number <= requests && !replay.given.contains(datagram)) {
        report.violation(
            Invariant.PROVEN_HOSTS
                .broken(
                    "%s counts again, although its replay of request %s has not given '%.200s', which a client got at %s ms"
                        .formatted(
                            host, number, datagram, gotNs.getOrDefault(datagram, 0L) / 1_000_000))
                .at(host));
      }
    });
    replay.isOver = true;
    replay.lacking.clear();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /**
   * Records one server's replies since its start, and compares them with the replies that clients
   * received earlier.
   */
  final class Replay {
    private final UdpService service;
    private final long startNs = simulator.nowNs();
    private final int spoilsOneIn = 1 << random.nextInt(RARITY_BITS_MAX + 1);
    private final Set<String> given = new TreeSet<>();

    /**
     * The replies that clients received earlier, but that this restarted server did not reproduce
     * when the log was replayed. Maps each such reply to the number of its request.
     */
    private final Map<String, Long> lacking = new LinkedHashMap<>();

    private boolean isOver;

    private Replay(UdpService service) {
      this.service = service;
    }

    /**
     * Records the server's reply {@code own} to a request, and returns the reply to send. The
     * returned reply may be corrupted on purpose, or null to drop it.
     */
    byte @Nullable [] answer(
        long number, byte[] request, byte @Nullable [] own, boolean isLoading) {
      List<String> due =
          firstReplies.computeIfAbsent(text(request), _ -> datagrams(own)).stream()
              .filter(each ->
                  !isOver
                      && !isLoading
                      && !given.contains(each)
                      && gotNs.getOrDefault(each, startNs) < startNs)
              .toList();
      boolean isVictim =
          spoils && !due.isEmpty() && lacking.isEmpty() && random.nextInt(spoilsOneIn) == 0;
      byte[] answer = isVictim && own != null ? spoiled(own) : own;
      given.addAll(datagrams(answer));
      due.stream()
          .filter(each -> !given.contains(each))
          .forEach(each -> lacking.putIfAbsent(each, number));
      return answer;
    }

    private byte @Nullable [] spoiled(byte[] answer) {
      hasSpoiled = true;
      byte[] other = answer.clone();
      other[other.length - 1] ^= 1;
      return random.nextBoolean() ? other : null;
    }

    private List<String> datagrams(byte @Nullable [] answer) {
      return answer == null
          ? List.of()
          : service.datagrams(answer).stream().map(WrongReplays::text).toList();
    }
  }
}
