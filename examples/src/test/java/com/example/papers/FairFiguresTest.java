package com.example.papers;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.raft.Raft;
import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's protocol gets the latency that its messages need, and no more. */
final class FairFiguresTest {

  private static final long MS = 1_000_000;

  /**
   * The links of {@code five-cities.yaml}. They are so fast that a frame's length takes no time.
   */
  private static final String CITIES =
      """
      fabric: cities
      service: {agree: 1}
      paxos:
        members: [London, Frankfurt, NewYork, Portland, Tokyo]
        durability: volatile
        settings: {patience: 1000}
      switches: [London, Frankfurt, NewYork, Portland, Tokyo]
      hosts:
        - {client: c1, on: CITY, latency: 500us}
        - {service-host: h1, on: London, latency: 500us}
        - {service-host: h2, on: Frankfurt, latency: 500us}
        - {service-host: h3, on: NewYork, latency: 500us}
        - {service-host: h4, on: Portland, latency: 500us}
        - {service-host: h5, on: Tokyo, latency: 500us}
      links:
        - {between: [London, Frankfurt], latency: 8ms}
        - {between: [London, NewYork], latency: 35ms}
        - {between: [Frankfurt, NewYork], latency: 42ms}
        - {between: [NewYork, Portland], latency: 35ms}
        - {between: [Portland, Tokyo], latency: 55ms}
      """
          .replaceAll("(latency: \\w+)", "$1, bandwidth: 10000Gbit/s");

  private static final String STAR =
      """
      fabric: star
      service: {agree: 1}
      paxos: {members: [R1, R2, R3]}
      switches: [core, R1, R2, R3]
      hosts:
        - {client: c1, on: core, latency: 1ms}
        - {service-host: h1, on: R1, latency: 1ms}
        - {service-host: h2, on: R2, latency: 1ms}
        - {service-host: h3, on: R3, latency: 1ms}
      links:
        - {between: [core, R1], latency: 1ms}
        - {between: [core, R2], latency: 1ms}
        - {between: [core, R3], latency: 1ms}
      """
          .replaceAll("(latency: \\w+)", "$1, bandwidth: 10000Gbit/s");

  private static Scenario scenario(
      String text, Supplier<OrderingProtocol> protocol, String load, String faults, long seed) {
    Fabric fabric =
        FabricFile.parse(new TextFile("fabric.yaml", text))
            .withCode(new ProtocolCode(protocol), null);
    return new Scenario(
        fabric,
        Workload.parse("kv:clients=1," + load),
        FaultFile.parse(new TextFile("faults.yaml", "faults: [" + faults + "]"), fabric),
        seed,
        2_500 * MS);
  }

  private static RunResult run(Scenario scenario) {
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    assertThat(result.problems()).isEmpty();
    return result;
  }

  private static long p50Us(Scenario scenario) {
    return run(scenario).measurement(scenario).latencyNs(50) / 1_000;
  }

  /** A request waits for the skip of the farthest city, and passes two host links twice. */
  @ParameterizedTest
  @CsvSource({"London, 125", "Frankfurt, 132", "NewYork, 90", "Portland, 77", "Tokyo, 132"})
  void menciusServesEachCityFromItsOwnMember(String city, long farthestMs) {
    String load = "reads=0,think=0,timeout=2s";

    assertThat(p50Us(scenario(CITIES.replace("CITY", city), Mencius::new, load, "", 1)))
        .isEqualTo(2 * farthestMs * 1_000 + 4 * 500);
  }

  @Test
  void theTailOfAChainAnswersAReadAtOnce() {
    Scenario reads = scenario(STAR, NetChain::new, "reads=100,think=5ms", "", 1);

    assertThat(p50Us(reads)).isEqualTo(4_000);
    assertThat(run(reads).count(Figure.SLOTS)).isZero();
  }

  @Test
  void raftsReadsTakeNoSlots() {
    RunResult reads =
        run(scenario(STAR, () -> new Raft(Set.of(Feature.READS)), "reads=100,think=5ms", "", 1));

    assertThat(10 * reads.count(Figure.SLOTS)).isLessThan(reads.count(Figure.ANSWERED));
  }

  /** Notes when each term gets its leader. */
  private record Timed(Raft raft, List<Long> electedNs, List<ProtocolNode> node)
      implements OrderingProtocol {
    @Override
    public void start(ProtocolNode given, List<byte[]> saved) {
      node.add(given);
      raft.start(given, saved);
    }

    @Override
    public void receive(int from, byte[] frame) {
      int before = raft.ledTerm();
      raft.receive(from, frame);
      if (raft.ledTerm() > before) {
        electedNs.add(node.getFirst().nowNs());
      }
    }

    @Override
    public void tick() {
      raft.tick();
    }
  }

  /** The seeds give successors with higher and lower ids. A client adds its time to a retry. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void theClientsOfRaftWaitLittleLongerThanItsElection(long seed) {
    List<Long> electedNs = new ArrayList<>();
    RunResult cut =
        run(
            scenario(
                STAR,
                () -> new Timed(new Raft(), electedNs, new ArrayList<>()),
                "think=5ms,timeout-max=80ms",
                "{at: 800ms, isolate: leader, for: 1500ms}",
                seed));
    long longestElectionNs = Math.max(electedNs.get(0), electedNs.get(1) - 800 * MS);

    assertThat(cut.latency().maxNs()).isLessThanOrEqualTo(longestElectionNs + 100 * MS);
    assertThat(cut.count(Figure.ELECTIONS)).isEqualTo(electedNs.size());
  }
}
