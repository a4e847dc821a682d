package io.quorate.sim.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.link.Impairment;
import io.quorate.node.NodeConfig;
import io.quorate.node.spi.Transport;
import io.quorate.sim.Cable;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import io.quorate.sim.Simulator;
import io.quorate.trunk.config.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Connections between two hosts, across two switches and the link between them. */
class SimulatedTransportTest {

  private static final long MS = 1_000_000;
  private static final long BITS_PER_SECOND = 10_000_000;
  private static final Fabric FABRIC =
      Fabric.builder("pair")
          .switches("A", "B")
          .hosts("A", "h1")
          .hosts("B", "h2")
          .link("A", "B", link -> link.bitsPerSecond(BITS_PER_SECOND).queueFrames(64))
          .build();

  private final Simulator simulator = new Simulator();
  private final SeededRandom random = new SeededRandom(1);
  private final NodeNetwork network = new NodeNetwork(simulator, random, FABRIC);
  private final Cable link =
      network.fabric().cables().stream()
          .filter(each -> each.link().name().equals("A-B"))
          .findFirst()
          .orElseThrow();

  /** A process that records what its transport reports. */
  private final class End implements Transport.Listener {
    final SimulatedLoop loop = new SimulatedLoop(simulator);
    final List<String> changes = new ArrayList<>();
    final List<byte[]> frames = new ArrayList<>();
    final Transport transport;

    End(int id) {
      NodeConfig config =
          NodeNetwork.config(id, List.of(1, 2), each -> "n" + each + ".example:7400")
              .withElectionTimeout(Duration.ofMillis(100));
      HostNode host = Objects.requireNonNull(network.fabric().hosts().get("h" + id));
      transport = network.attach(host, Address.parse("n" + id + ".example:7400"), config, loop);
      transport.start(this);
    }

    @Override
    public void up(int peer, int format) {
      changes.add("up");
    }

    @Override
    public void down(int peer) {
      changes.add("down");
    }

    @Override
    public void received(int peer, byte[] frame) {
      frames.add(frame);
    }
  }

  private final End one;
  private final End two;

  SimulatedTransportTest() {
    network.fabric().powerOn();
    one = new End(1);
    two = new End(2);
    run(5);
  }

  private void run(long millis) {
    simulator.runUntil(simulator.nowNs() + millis * MS);
  }

  /** Sends frames of random content, and returns the time until all have arrived unchanged. */
  private long transferNs(int... lengths) {
    long startNs = simulator.nowNs();
    List<byte[]> sent = new ArrayList<>();
    for (int length : lengths) {
      sent.add(new byte[length]);
      random.nextBytes(sent.getLast());
      one.transport.send(2, sent.getLast(), length);
    }
    simulator.runUntil(() -> two.frames.size() >= sent.size(), startNs + 60_000 * MS);
    long takenNs = simulator.nowNs() - startNs;
    run(100);
    assertThat(two.frames).containsExactlyElementsOf(sent);
    return takenNs;
  }

  @Test
  void framesArriveOnceAndInOrderWhateverHappensToPackets() {
    for (Lane lane : List.of(link.forth(), link.back())) {
      lane.impose(new Impairment.Loss(0.1));
      lane.impose(new Impairment.Duplication(0.1));
      lane.impose(new Impairment.Corruption(0.05));
      lane.impose(new Impairment.Reordering(0.2, 5 * MS));
    }
    transferNs(IntStream.range(0, 100).map(count -> count * count).toArray());
    assertThat(link.forth().dropped()).isPositive();
    assertThat(two.changes).containsExactly("up");
  }

  @Test
  void theLinksBandwidthLimitsATransfer() {
    long idealNs = 8L * 250_000 * 1_000 * MS / BITS_PER_SECOND;
    assertThat(transferNs(250_000)).isBetween(idealNs, idealNs * 5 / 4);
  }

  @Test
  void aLongQueueIsNotWritableUntilItDrains() {
    one.transport.send(2, new byte[2 << 20], 2 << 20);
    assertThat(one.transport.isWritable(2)).isFalse();
    run(1_500);
    assertThat(one.transport.isWritable(2)).isTrue();
  }

  @Test
  void silenceInOneDirectionClosesTheConnectionAndItOpensAgain() {
    link.back().impose(new Impairment.Block());
    run(250);
    assertThat(one.changes).containsExactly("up");
    run(100);
    assertThat(List.of(one.changes, two.changes)).containsOnly(List.of("up", "down"));
    link.back().lift(new Impairment.Block());
    run(20);
    assertThat(List.of(one.changes, two.changes)).containsOnly(List.of("up", "down", "up"));
    transferNs(10);
  }

  @Test
  void aProcessThatEndsIsNoticedAtOnceAndItsSuccessorGetsNoOldFrames() {
    one.transport.send(2, new byte[5_000], 5_000);
    two.loop.close();
    End successor = new End(2);
    run(20);
    assertThat(one.changes).containsExactly("up", "down", "up");
    assertThat(successor.changes).containsExactly("up");
    assertThat(successor.frames).isEmpty();
  }
}
