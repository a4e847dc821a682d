package io.quorate.sim.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Switches, links and hosts that come and go in a simulated network. */
class ReloadTest {
  private static final long SECOND = 1000 * Campus.MS;

  private static final String LINE =
      """
      fabric: lab
      switches: [S1, S2, S3]
      links: [{between: [S1, S2]}, {between: [S2, S3]}]
      hosts: [{host: old, on: S3}, {host: a, on: S1}, {host: b, on: S2}]
      expect: [{from: all, to: all}]
      """;

  /** S3 and its host have gone. Read alone, it would give a and b other ports and addresses. */
  private static final String RING =
      """
      fabric: lab
      switches: [S1, S2, S4]
      links: [{between: [S4, S1]}, {between: [S4, S2]}, {between: [S1, S2]}]
      hosts: [{host: c, on: S4}, {host: d, on: S1}, {host: b, on: S2}, {host: a, on: S1}]
      expect: [{from: all, to: all}]
      """;

  @TempDir Path directory;

  private static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("lab.yaml", text));
  }

  private static Fabric changed(String text, Fabric running) {
    return FabricFile.parseChanged(YamlFile.parse(new TextFile("lab-2.yaml", text)), running);
  }

  private static void reload(Network network, String text) {
    Fabric running = network.fabric().description();
    network.reload(TopologyChange.between(running, changed(text, running)));
  }

  private static RunResult run(Fabric fabric, FaultSchedule faults, long seed) {
    return Run.execute(
        new Scenario(fabric, Workload.DEFAULT, faults, seed, 4 * SECOND),
        Outputs.NONE,
        Progress.NONE,
        Budget.of(Duration.ofMinutes(1)));
  }

  private FaultSchedule faults(Fabric fabric, String text) throws IOException {
    Files.writeString(directory.resolve("ring.yaml"), RING);
    return FaultFile.read(Files.writeString(directory.resolve("faults.yaml"), text), fabric);
  }

  @Test
  void whatStaysKeepsItsPortsAndAddresses() {
    Fabric line = parse(LINE);
    TopologyChange change = TopologyChange.between(line, changed(RING, line));
    assertThat(change.removed().describe()).containsExactly("switch S3", "host old", "link S2-S3");
    assertThat(change.added().describe())
        .containsExactly("switch S4", "host c", "host d", "link S4-S1", "link S4-S2");
    assertThat(change.after().switches().get(1).ports())
        .containsExactly(
            new Switch.Port(1, "S1"), new Switch.Port(3, "b"), new Switch.Port(4, "S4"));
    assertThat(change.after().host("c").ip()).isEqualTo("10.0.0.4");
    assertThat(changed(RING, change.after())).isEqualTo(change.after());
  }

  @Test
  void othersLoseNoPacket() {
    Network network = new Network(parse(LINE), 1);
    network.powerOn();
    assertThat(Campus.differences(network)).isEmpty();
    List<ReachProbe> answered = new ArrayList<>();
    for (int ms = 0; ms < 600; ms++) {
      if (ms % 200 == 10) {
        reload(network, ms == 210 ? LINE : RING);
      }
      network.send(List.of(new ReachProbe("a", "b", null)), answered::add);
      network.runFor(Campus.MS);
    }
    network.runFor(SECOND);
    assertThat(answered).hasSize(600);
    assertThat(network.fabric().hosts()).containsOnlyKeys("a", "b", "c", "d");
    assertThat(Campus.differences(network)).isEmpty();
  }

  @Test
  void aNewHostGetsALeaseAndTheOthersKeepTheirs() {
    Network network = Campus.started();
    Fabric running = network.fabric().description();
    int lease = network.host("h2").ipv4();
    String text =
        FabricFile.write(running)
            .replace("\nhosts:\n", "\nhosts:\n  - {host: h0, on: east, ip: dhcp}\n")
            .replace("access: {", "access: {h0: 10, ");
    reload(network, text);
    network.settle();
    assertThat(network.host("h0").ipv4()).isNotZero().isNotEqualTo(lease);
    assertThat(network.host("h2").ipv4()).isEqualTo(lease);
  }

  @Test
  void aWrongPipelineChangesNothing() {
    Network network = new Network(parse(LINE), 1);
    network.powerOn();
    assertThatThrownBy(() -> reload(network, RING + "flows: ['add-flow S3 actions=drop']"))
        .isInstanceOf(BadFile.class);
    assertThat(network.fabric().switches()).containsOnlyKeys("S1", "S2", "S3");
    assertThat(Campus.differences(network)).isEmpty();
  }

  @Test
  void aRunIsReplayedWithoutTheChangedFile() throws IOException {
    Fabric line = parse(LINE);
    FaultSchedule faults =
        faults(
            line,
            """
            faults:
              - {at: 2s, crash: S4, for: 1s}
              - {at: 1s, reload: ring.yaml}
              - {at: 500ms, pause: S3}
            """);
    RunResult first = run(line, faults, 1);
    assertThat(first.violations()).isEmpty();
    FaultSchedule saved = FaultFile.parse(new TextFile("saved", FaultFile.write(faults)), line);
    assertThat(saved).isEqualTo(faults);
    assertThat(run(line, saved, 1).digest()).isEqualTo(first.digest());
  }

  @Test
  void theChangedFilesExpectationsCount() {
    Fabric line = parse(LINE);
    String rule =
        RING.replace(
            "to: all}", "to: all}, {from: a, to: b, reach: no}, {from: b, to: a, reach: no}");
    assertThat(run(line, reloading(changed(rule, line)), 1).violations())
        .extracting(Violation::invariant)
        .containsExactly("expect");
    String enforced =
        rule + "flows: ['add-flow S1/S2 priority=900,dl_src=a,dl_dst=b,actions=drop']";
    assertThat(run(line, reloading(changed(enforced, line)), 1).violations()).isEmpty();
  }

  private static FaultSchedule reloading(Fabric changed) {
    return new FaultSchedule(List.of(new TimedFault(SECOND + 1, 0, new Fault.Reload(changed))));
  }

  @Test
  void aFaultMustNameWhatExistsAtItsTime() {
    assertThatThrownBy(
            () -> faults(parse(LINE), "faults: [{at: 1s, reload: ring.yaml}, {at: 2s, crash: S3}]"))
        .hasMessageContaining("has no node \"S3\"");
    assertThatThrownBy(
            () -> faults(parse(LINE + "mtu: 9000"), "faults: [{at: 1s, reload: ring.yaml}]"))
        .hasMessageContaining("MTU of a running fabric");
  }

  @Tag("long")
  @Test
  void drawnChangesUnderDrawnFaultsEndInAWorkingNetwork() {
    for (long seed = 1; seed <= Integer.getInteger("quorate.reload.seeds", 10); seed++) {
      Random random = new Random(seed);
      Fabric first = parse(drawn(random));
      List<TimedFault> faults =
          new ArrayList<>(
              Scenario.drawn(first, Workload.DEFAULT, seed, 4 * SECOND).faults().faults());
      Fabric last = first;
      for (long atNs = SECOND / 3; atNs < 4 * SECOND; atNs += random.nextLong(SECOND)) {
        last = changed(drawn(random), last);
        faults.add(new TimedFault(atNs, 0, new Fault.Reload(last)));
      }
      assertThat(run(first, FaultSchedule.inOrder(faults), seed).violations())
          .as("seed %d", seed)
          .isEmpty();
    }
  }

  /** Some of five switches and six hosts; links may be parallel or have BFD. */
  private static String drawn(Random random) {
    List<String> switches = new ArrayList<>(List.of("S0"));
    List<String> links = new ArrayList<>();
    for (int i = 1; i < 5; i++) {
      int count = random.nextInt(3);
      for (int link = 0; link < count; link++) {
        String bfd = random.nextInt(4) == 0 ? "100ms" : "no";
        String peer = switches.get(random.nextInt(switches.size()));
        links.add("{between: [%s, S%d], bfd: %s}".formatted(peer, i, bfd));
      }
      switches.addAll(count == 0 ? List.of() : List.of("S" + i));
    }
    List<String> hosts = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      if (i == 0 || random.nextInt(4) > 0) {
        hosts.add("{host: h%d, on: %s}".formatted(i, switches.get(i % switches.size())));
      }
    }
    return "{fabric: drawn, switches: %s, links: %s, hosts: %s, expect: [{from: all, to: all}]}"
        .formatted(switches, links, hosts);
  }
}
