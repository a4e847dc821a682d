package io.quorate.ovs.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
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

  /** The first member cannot replay, and its server has had a request. */
  @ParameterizedTest
  @CsvSource({
    "100, 0, true, NONE, false",
    "0, 100, true, NONE, false",
    "100, 0, false, STARTING, false",
    "100, 100, false, NONE, true",
    "0, 0, true, NONE, true"
  })
  void oneMemberThatCanBringTheDataBackIsEnough(
      long bytes,
      long stateBytes,
      boolean canReplay,
      RestartStatus.Stage stage,
      boolean isRefused) {
    InstanceStatus first =
        member(1, log(100, 0, false, RestartStatus.Stage.NONE), host(HostStatus.State.IN_STEP, 1));
    InstanceStatus second = member(2, log(bytes, stateBytes, canReplay, stage), List.of());

    assertThat(new PacketLogs(Map.of("S1", first, "S2", second)).areServersTheOnlyCopy())
        .isEqualTo(isRefused);
  }

  @ParameterizedTest
  @CsvSource({
    "0, IN_STEP, 0, false",
    "100, GIVEN_UP, 0, false",
    "100, IN_STEP, 1, true",
    "100, KEPT_OUT, 0, true"
  })
  void withoutAReplayOnlyAServerWithDataIsProtected(
      long bytes, HostStatus.State state, long packets, boolean isRefused) {
    InstanceStatus member =
        member(1, log(bytes, 0, false, RestartStatus.Stage.NONE), host(state, packets));

    assertThat(new PacketLogs(Map.of("S1", member)).areServersTheOnlyCopy()).isEqualTo(isRefused);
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
    LogStatus log =
        new LogStatus(
            100, 0, canReplay, 0, 0, false, 0, "", 0, null, null, false, unchecked, "", 100L);
    return member(1, log, host(state, 1));
  }

  private static List<HostStatus> host(HostStatus.State state, long packets) {
    return List.of(new HostStatus("h", state, packets, 0, ""));
  }

  private static LogStatus log(
      long bytes, long stateBytes, boolean canReplay, RestartStatus.Stage stage) {
    RestartStatus restart = new RestartStatus(0, stage, "");
    return new LogStatus(
        bytes, stateBytes, canReplay, 0, 0, false, 0, "", 0, null, restart, false, null, "", bytes);
  }

  private static InstanceStatus member(long nextSlot, LogStatus log, List<HostStatus> hosts) {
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
        nextSlot,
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
