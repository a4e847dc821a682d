package io.quorate.fabric.run;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.sim.Simulator;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host returns to service only if its replay has reproduced every reply that clients
 * have got. With {@link ServerHabit#WRONG_REPLAY}, this class also spoils a single reply of most
 * replays.
 */
final class WrongReplays implements Observer {
  /** Each server spoils one reply in 2^n, where n is drawn from 0 up to this number. */
  private static final int RARITY_BITS_MAX = 9;

  private final Simulator simulator;
  private final boolean spoils;
  private final SeededRandom random;
  private final ViolationSink report;
  private final Reassembly fragments = new Reassembly();

  /** By datagram, when a client first got it. */
  private final Map<String, Long> gotNs = new LinkedHashMap<>();

  /** By request, the datagrams of the first server that had the request. */
  private final Map<String, List<String>> firstReplies = new LinkedHashMap<>();

  /** By host, its present server. */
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

  /** Watches the server that starts now on this host. */
  Replay started(String host, UdpService service) {
    Replay replay = new Replay(service);
    replays.put(host, replay);
    return replay;
  }

  /**
   * Call when a host returns to service after this many requests. Reports each reply that a client
   * has got and that the host's replay has failed to reproduce.
   */
  void cameBack(String host, long requests) {
    Replay replay = replays.get(host);
    if (replay == null) {
      return;
    }
    replay.lacking.forEach(
        (datagram, number) -> {
          if (number <= requests && !replay.given.contains(datagram)) {
            report.violation(
                Invariant.PROVEN_HOSTS
                    .broken(
                        "%s counts again, although its replay of request %d has not given '%.200s', which a client got at %d ms"
                            .formatted(
                                host,
                                number,
                                datagram,
                                gotNs.getOrDefault(datagram, 0L) / 1_000_000))
                    .at(host));
          }
        });
    replay.isOver = true;
    replay.lacking.clear();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** What one server has answered. */
  final class Replay {
    private final UdpService service;
    private final long startNs = simulator.nowNs();
    private final int spoilsOneIn = 1 << random.nextInt(RARITY_BITS_MAX + 1);
    private final Set<String> given = new TreeSet<>();

    /**
     * The replies that clients have got and that this server has failed to reproduce, each with its
     * request's number.
     */
    private final Map<String, Long> lacking = new LinkedHashMap<>();

    private boolean isOver;

    private Replay(UdpService service) {
      this.service = service;
    }

    /**
     * Takes the server's answer to the request with this number, and returns the answer to send.
     */
    byte @Nullable [] answer(
        long number, byte[] request, byte @Nullable [] own, boolean isLoading) {
      List<String> due =
          firstReplies.computeIfAbsent(text(request), _ -> datagrams(own)).stream()
              .filter(
                  each ->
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
