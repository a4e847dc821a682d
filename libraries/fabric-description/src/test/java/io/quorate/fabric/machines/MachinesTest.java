package io.quorate.fabric.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Link;
import io.quorate.fabric.Machines;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachinesTest {
  static final Path SHIPPED =
      Path.of(System.getProperty("quorate.root", ".."), "fabrics", "three-machines.yaml");

  private static TextFile changed(String from, String to) {
    String text = TextFile.read(SHIPPED).text();
    assertThat(text).contains(from);
    return new TextFile("f.yaml", text.replace(from, to));
  }

  @Test
  void hostsRunWithTheirSwitchesAndLinksBetweenMachinesAreTunnelsWithBfd() {
    Fabric fabric = FabricFile.read(SHIPPED);
    Machines machines = Machines.parse(TextFile.read(SHIPPED));

    assertThat(machines.named("m2").runs()).containsExactly("S2", "c2", "h2");
    assertThat(fabric.links()).filteredOn(machines::isTunnel).isEqualTo(fabric.switchLinks());
    assertThat(fabric.switchLinks()).allMatch(link -> link.bfdIntervalNs() > 0);
  }

  @Test
  void exactlyOneMachineEmulatesEachLinkAlsoThoseOfFarAndOutsideClients() {
    TextFile file = changed("runs: [S1]", "runs: [S1, c2], interfaces: {c1: br0}");
    Machines machines = Machines.parse(file);

    assertThat(machines.running("c1")).isEmpty();
    assertThat(machines.named("m1").runs()).containsExactly("S1", "c2", "h1");
    for (Link link : FabricFile.parse(file).links()) {
      assertThat(machines.names())
          .filteredOn(name -> new Part(machines, name).emulates(link))
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          runs: [S3]   | runs: [c1]                          | no machine runs S3
          runs: [S3]   | runs: [S3, S1]                      | S1 runs on m1 already
          runs: [S3]   | runs: [S3, S4]                      | no switch or host is called "S4"
          runs: [S3]   | runs: [S3, h1]                      | service host h1 must run on m1
          name: m3     | name: m2                            | two machines are called m2
          name: m3     | name: ../m3                         | is not a valid name
          192.0.2.3    | 192.0.2.2                           | two machines have the address
          192.0.2.3    | 127.0.0.1                           | other machines cannot reach
          runs: [S3]   | runs: S3, interfaces: {S1-S3: eth1} | has an interface at one end only
          runs: [S3]   | runs: S3, interfaces: {S1-S2: eth1} | does not lead from m3
          runs: [S3]   | runs: S3, interfaces: {c1: eth1}    | which m3 does not run
          runs: [S3]   | runs: S3, interfaces: {h3: eth1}    | cannot be outside the fabric
          runs: [S1]   | runs: S1, interfaces: {c1: a b}     | is not the name of an interface
          client: c2   | host: c2                            | can span machines
          """)
  void aMistakeIsNamedWithItsLineAlsoInTheSimulator(String from, String to, String problem) {
    assertThatThrownBy(() -> FabricFile.parse(changed(from, to)))
        .isInstanceOf(BadFile.class)
        .hasMessageMatching("f\\.yaml:\\d+:\\d+: .*")
        .hasMessageContaining(problem);
  }
}
