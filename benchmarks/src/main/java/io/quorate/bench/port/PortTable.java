package io.quorate.bench.port;

import io.quorate.bench.Command;
import io.quorate.bench.Samples;
import io.quorate.ovs.topology.Wait;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the C program and ours in turn on one pair of virtual interfaces between two network
 * namespaces of its own, and prints medians. Whoever is measured has a core, and the other end the
 * other one; receivers are always flooded by the C sender, so a receiver that loses nothing shows
 * the sender's rate, and only its processor time is its own. Both run with the highest ordinary
 * priority, because the machine is shared.
 */
public final class PortTable {

  private static final String WARM_UP_S = "1";
  private static final String MEASURED_S = "1.5";
  private static final String FLOOD_S = "4";
  private static final String WARM_UP_ROUNDS = "10000";
  private static final String ROUNDS = "10000";

  private static final int LAST_CORE = Runtime.getRuntime().availableProcessors() - 1;

  private final NamespacePair direct = NamespacePair.direct();
  private final @Nullable NamespacePair switched;
  private final List<String> peer;
  private final List<String> ours;
  private final Samples rates = new Samples();
  private final Samples pings = new Samples();

  private PortTable(Path peer) {
    this.peer = List.of(peer.toString());
    switched = switchedIfPossible();
    List<String> options =
        List.of("-Xms256m", "-Xmx256m", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED");
    ours = Command.java(PortPeer.class, options);
  }

  /** Arguments: the number of rounds, the C program. */
  public static void main(String[] args) {
    PortTable table = new PortTable(Path.of(args[1]));
    Samples.repeat(args[0], table::round);
    table.print();
  }

  private static @Nullable NamespacePair switchedIfPossible() {
    try {
      return NamespacePair.switched();
    } catch (IllegalStateException | UncheckedIOException e) {
      System.err.println("not through Open vSwitch: " + e.getMessage());
      return null;
    }
  }

  private void round() {
    send("send 64 B, C", peer, "");
    send("send 64 B, ours", ours, "messages");
    send("send 64 B, ours over Pcap4J", ours, "pcap4j");
    for (String how : List.of("messages", "frame_ring", "block_ring")) {
      receive("receive 64 B, " + how + ", C", peer, how);
      receive("receive 64 B, " + how + ", ours", ours, how);
    }
    receive("receive 64 B, ours over Pcap4J", ours, "pcap4j");
    pings("ping-pong, ", direct);
    if (switched != null) {
      pings("ping-pong through OVS, ", switched);
    }
  }

  private void pings(String path, NamespacePair pair) {
    for (String how : List.of("messages", "frame_ring")) {
      ping(path + how + ", C", pair, peer, how);
      ping(path + how + ", ours", pair, ours, how);
    }
    ping(path + "ours over Pcap4J", pair, ours, "pcap4j");
  }

  private void send(String row, List<String> program, String how) {
    List<String> arguments = new ArrayList<>(List.of("send", "a0", "64", WARM_UP_S, MEASURED_S));
    if (!how.isEmpty()) {
      arguments.add(how);
    }
    rate(row, Command.start(direct.left(), 0, program, arguments));
  }

  private void receive(String row, List<String> program, String how) {
    Process receiver =
        Command.start(
            direct.right(),
            LAST_CORE,
            program,
            List.of("receive", "b0", how, WARM_UP_S, MEASURED_S));
    awaitSocket(direct.right());
    Process sender =
        Command.start(direct.left(), 0, peer, List.of("send", "a0", "64", "0.5", FLOOD_S));
    rate(row, receiver);
    sender.destroy();
    sender.onExit().join();
  }

  private void ping(String row, NamespacePair pair, List<String> program, String how) {
    Process echo = Command.start(pair.right(), LAST_CORE, program, List.of("echo", "b0", how));
    awaitSocket(pair.right());
    List<String> arguments = List.of("ping", "a0", how, WARM_UP_ROUNDS, ROUNDS);
    Process ping = Command.start(pair.left(), 0, program, arguments);
    pings.add(row, Command.figures(ping, 1e3));
    echo.destroy();
    echo.onExit().join();
  }

  /** The other end must have its socket before the first frame is sent. */
  private static void awaitSocket(String namespace) {
    String list = "ip netns exec " + namespace + " cat /proc/net/packet";
    Wait.until("the receiver opens no socket", () -> Command.run(list).lines().count() > 1);
  }

  /** Thousands a second, nanoseconds of processor time a frame, and percent lost. */
  private void rate(String row, Process measured) {
    double[] figures = Command.figures(measured, 1);
    double frames = figures[0];
    double drops = figures[3];
    rates.add(row, frames / figures[1] / 1e3, figures[2] / frames, 100 * drops / (frames + drops));
  }

  private void print() {
    rates.print(1, "frames", "thousands/s by the clock", "ns of processor a frame", "lost, %");
    pings.print(1, "round trips", "p50, µs", "mean", "p99");
    compare(rates, "%s / C: rate %s; processor time a frame %s%n");
    compare(pings, "%s / C: p50 %s; mean %s%n");
  }

  private static void compare(Samples table, String format) {
    for (String row : table.rows()) {
      if (row.endsWith(", ours")) {
        String other = row.replace(", ours", ", C");
        System.out.printf(
            format,
            row,
            table.series(row, 0).ratioTo(table.series(other, 0)),
            table.series(row, 1).ratioTo(table.series(other, 1)));
      }
    }
  }
}
