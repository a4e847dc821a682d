package io.quorate.operations.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.DummyOvs;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Joins a real Open vSwitch with the dummy datapath. */
@Tag("real")
class SwitchJoinTest {
  @TempDir private Path directory;
  private DummyOvs ovs;

  /** Stands for the controllers, and never answers. */
  private ServerSocket silent;

  @BeforeEach
  void start() throws IOException {
    silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    ovs = DummyOvs.start(directory);
  }

  @AfterEach
  void stop() throws IOException {
    silent.close();
    if (ovs != null) {
      ovs.close();
    }
  }

  private List<JoinOptions.Peer> peers() {
    return List.of(
        JoinOptions.Peer.parse("127.0.0.1:%d:%<d".formatted(silent.getLocalPort()), false));
  }

  private SwitchJoin.Joined join(
      String name, String datapath, String tunnelIp, List<JoinOptions.Peer> peers) {
    JoinOptions options = new JoinOptions(name, "", datapath, tunnelIp, peers, null, false);
    return SwitchJoin.run(new Shell(directory), List.of(), directory, options);
  }

  @Test
  void aChangeByAControllerMeanwhileIsNotReportedAsItsOwn() throws IOException {
    var _ = join("s1", "dummy", "10.0.0.1", peers());
    SystemPrograms usual = SystemPrograms.ofThisProcess();
    Path folder = Files.createDirectory(directory.resolve("bin"));
    Path besideAController =
        Files.writeString(
            folder.resolve("ovs-vsctl"),
            """
            #!/bin/sh
            '%1$s' "$1" set Bridge br-int external_ids:quorate-store=$$ && exec '%1$s' "$@"
            """
                .formatted(usual.demand("ovs-vsctl")));
    Files.setPosixFilePermissions(besideAController, PosixFilePermissions.fromString("rwx------"));
    Shell shell = new Shell(directory, new SystemPrograms(folder + ":" + usual.path()));
    JoinOptions options = new JoinOptions("s1", "", "dummy", "10.0.0.1", peers(), null, false);

    assertThat(SwitchJoin.run(shell, List.of(), directory, options).changed()).isFalse();
  }

  @Test
  void repeatingItChangesNothingAndOtherControllersEmptyNoTable() throws IOException {
    String foreign = "punix:" + directory.resolve("other.sock");
    ovs.tool("ovs-vsctl", "set-manager", foreign);
    assertThat(join("s1", "dummy", "10.0.0.1", peers()).changed()).isTrue();
    ovs.tool("ovs-ofctl", "add-flow", "br-int", "priority=77,actions=drop");
    String id = ovs.tool("ovs-vsctl", "get", "bridge", "br-int", "datapath_id");

    assertThat(join("s1", "dummy", "10.0.0.1", peers()).changed()).isFalse();
    SwitchJoin.Joined bare = join("", "", "", List.of());
    assertThat(bare.changed()).isFalse();
    assertThat(bare.name() + " " + bare.tunnelIp()).isEqualTo("s1 10.0.0.1");

    try (ServerSocket _ = silent) {
      silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      String target = "tcp:127.0.0.1:" + silent.getLocalPort();
      assertThat(join("", "", "", peers()).controllers()).containsExactly(target);
      assertThat(ovs.tool("ovs-vsctl", "get-manager").lines())
          .containsExactlyInAnyOrder(foreign, target);
    }
    assertThat(ovs.tool("ovs-ofctl", "dump-flows", "br-int")).contains("priority=77");
    assertThat(ovs.tool("ovs-vsctl", "get", "bridge", "br-int", "datapath_id")).isEqualTo(id);

    join("clone", "", "", List.of());
    assertThat(ovs.tool("ovs-vsctl", "get", "bridge", "br-int", "datapath_id")).isNotEqualTo(id);
  }

  @Test
  void aHandshakeGetsEightSecondsAlsoWhereAnEarlierReleaseGaveOne() throws IOException {
    join("s1", "dummy", "", peers());
    ovs.tool("ovs-vsctl", "set", "controller", "br-int", "max_backoff=1000");

    assertThat(join("", "", "", List.of()).changed()).isTrue();
    for (String table : List.of("controller", "manager")) {
      assertThat(ovs.tool("ovs-vsctl", "--bare", "--columns=max_backoff", "list", table).strip())
          .isEqualTo("8000");
    }
  }

  /** OVN programs its bridge through the management socket, so it has flows but no controller. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theBridgeOfAnotherProgramIsTakenOnlyWithAcceptLoss(boolean hasController)
      throws IOException {
    ovs.addBridge("br-int", 1);
    if (hasController) {
      ovs.tool("ovs-vsctl", "set-controller", "br-int", "tcp:127.0.0.1:" + silent.getLocalPort());
    } else {
      ovs.tool("ovs-ofctl", "add-flow", "br-int", "priority=77,actions=drop");
    }
    String before = ovs.tool("ovs-vsctl", "list", "bridge");

    assertThatThrownBy(() -> join("s1", "", "", peers()))
        .hasMessageContainingAll(
            hasController ? "has another controller" : "has flows", "--accept-loss");

    assertThat(ovs.tool("ovs-vsctl", "list", "bridge")).isEqualTo(before);
    JoinOptions accepting = new JoinOptions("s1", "", "", "", peers(), null, true);
    SwitchJoin.run(new Shell(directory), List.of(), directory, accepting);
    assertThat(ovs.tool("ovs-vsctl", "get", "bridge", "br-int", "external_ids:quorate-store"))
        .contains("any");
    assertThat(join("", "", "", peers()).changed()).isFalse();
  }

  @Test
  void aNewBridgeThatOnlyLearnsAddressesIsTaken() throws IOException {
    ovs.tool(
        "ovs-vsctl", "add-br", "br-int", "--", "set", "bridge", "br-int", "datapath_type=dummy");

    assertThat(join("s1", "", "", peers()).changed()).isTrue();
  }

  @Test
  void whatCannotWorkIsRefusedBeforeAnythingIsWritten() throws IOException {
    ovs.stopVswitchd(); // It must not dial, whatever is written.
    assertThatThrownBy(() -> join("s1", "netdev", "127.0.0.1", peers()))
        .hasMessageStartingWith(
            "the userspace datapath cannot send tunnels from lo; add it to a bridge");
    assertThatThrownBy(() -> join("s1", "system", "192.0.2.99", peers()))
        .hasMessageStartingWith("no interface has the address 192.0.2.99");
    assertThatThrownBy(
            () -> join("s1", "dummy", "", List.of(JoinOptions.Peer.parse("192.0.2.1", true))))
        .hasMessageStartingWith("192.0.2.1 is not a loopback address, so it needs TLS");
    assertThatThrownBy(() -> join("a/b", "", "", List.of()))
        .hasMessageStartingWith("a switch's name");
    assertThatThrownBy(() -> JoinOptions.Peer.parse("c1:6653", false))
        .hasMessageStartingWith("expected HOST");
    assertThat(ovs.tool("ovs-vsctl", "list-br")).isEmpty();
  }
}
