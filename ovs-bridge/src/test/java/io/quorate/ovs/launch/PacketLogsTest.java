package io.quorate.ovs.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.paxos.message.Message.Refusal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PacketLogsTest {
  @ParameterizedTest
  @CsvSource({
    "false, IN_STEP, true",
    "true, KEPT_OUT, true",
    "false, KEPT_OUT, false",
    "false, CATCHING_UP, false"
  })
  void anotherMachineHasACopyIfItCanReplayOrHasAServerInStep(
      boolean canReplay, HostStatus.State host, boolean hasCopy) {
    InstanceStatus own = member(false, HostStatus.State.IN_STEP);
    PacketLogs here = new PacketLogs(Map.of("S1", own));
    PacketLogs all = new PacketLogs(Map.of("S1", own, "S2", member(canReplay, host)));

    assertThat(here.areServersTheOnlyCopy()).isTrue();
    assertThat(here.hasCopyOutside(here)).isFalse();
    assertThat(all.hasCopyOutside(here)).isEqualTo(hasCopy);
  }

  @ParameterizedTest
  @CsvSource({"IN_STEP, true", "KEPT_OUT, false", "CATCHING_UP, false"})
  void oneHostOfThreeCannotAnswer(HostStatus.State second, boolean canAnswer) {
    Fabric fabric =
        FabricFile.read(
            Path.of(System.getProperty("quorate.root"), "examples/servers/redis/fabric.yaml"));
    PacketLogs logs =
        new PacketLogs(
            Map.of("S1", member(true, HostStatus.State.IN_STEP), "S2", member(true, second)));

    assertThat(logs.canAnswer(fabric)).isEqualTo(canAnswer);
  }

  @Test
  void theStatusNamesEachUncheckedHost() {
    List<String> unchecked = List.of("h1 cannot show a reply");
    PacketLogs logs =
        new PacketLogs(Map.of("S1", member(true, HostStatus.State.IN_STEP, unchecked)));

    assertThat(logs.describe()).contains("unchecked: h1 cannot show a reply");
  }

  private static InstanceStatus member(boolean canReplay, HostStatus.State state) {
    return member(canReplay, state, null);
  }

  private static InstanceStatus member(
      boolean canReplay, HostStatus.State state, @Nullable List<String> unchecked) {
    List<HostStatus> hosts = List.of(new HostStatus("h", state, 1, 0, ""));
    LogStatus log =
        new LogStatus(
            100, 0, canReplay, 0, 0, false, 0, "", 0, null, null, false, unchecked, "", 100L);
    return new InstanceStatus(
        0,
        1,
        1,
        false,
        0,
        false,
        "",
        0,
        false,
        false,
        1,
        0,
        false,
        "",
        null,
        null,
        null,
        0,
        Refusal.Reason.NOT_LEADER,
        null,
        false,
        0,
        List.of(),
        hosts,
        Map.of(),
        log,
        null);
  }
}
