package io.quorate.operations.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.Machine;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.machines.MachineReport;
import io.quorate.fabric.machines.Part;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.AgentFiles;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The files of m2, one of three machines, as release 0.4 writes them after one reboot. */
final class StoredMachineTest {

  private final AgentFiles files;

  StoredMachineTest() throws URISyntaxException {
    files =
        new AgentFiles(
            Path.of(Objects.requireNonNull(getClass().getResource("/machine-format-1")).toURI()));
  }

  @Test
  void aPartOfFormat1NamesAllMachinesAndItsOwn() {
    Part part = files.part();

    assertThat(part.machines().all()).map(Machine::name).containsExactly("m1", "m2", "m3");
    assertThat(part.machines().controlPort()).isEqualTo(7400);
    assertThat(part.machines().tunnelPort()).isEqualTo(4789);
    assertThat(part.machine())
        .isEqualTo(new Machine("m2", "192.0.2.2", List.of("S2", "h2"), Map.of("S2-S3", "eth1")));
  }

  @Test
  void aStateOfFormat1KeepsTheMachineInItsFounding() {
    StoredState state = StoredState.read(files, new MachineReport.Setup("later", "", ""));

    assertThat(state.disk()).isEqualTo(Long.MIN_VALUE + 2);
    assertThat(state.setup().version()).startsWith("0.1.0-SNAPSHOT+");
    assertThat(state.founding())
        .isEqualTo(new Founding(List.of(1L, Long.MIN_VALUE + 2, Long.MAX_VALUE), 77));
    assertThat(state.hasLogs()).isTrue();
    assertThat(state.requestId()).isEqualTo("memcached");
    assertThat(state.shiftsNs()).isEqualTo(Map.of("S2-0-1.inputs", -60_000_000_000L));
  }

  /** This file is from another machine, which release 0.9.0 has started. */
  @Test
  void optionsOfFormat1AdmitOnlyTheSameServer() throws URISyntaxException {
    AgentFiles stored =
        new AgentFiles(
            Path.of(Objects.requireNonNull(getClass().getResource("/machine-of-0.9.0")).toURI()));
    LaunchOptions withTcp =
        new LaunchOptions(PortKind.FFM, 1, false).withHosts(HostOptions.DEFAULT.withStreams());
    ReplayOptions other = ReplayOptions.of(withTcp.withServer("./other"));

    ReplayOptions.of(withTcp.withServer("./serve")).requireSameAsStored(stored);
    assertThatThrownBy(() -> other.requireSameAsStored(stored))
        .hasMessageContaining("with --server './serve'");
  }
}
