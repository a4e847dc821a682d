package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.cli.DemoTenants.Guest;
import io.quorate.cli.LabTraffic.SteadyPing;
import io.quorate.fixture.Patience;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Gateways and their BFD sessions on real switches. */
@Live(
    openVSwitch = true,
    programs = {"udhcpc", "ethtool", "ping"})
@Tag("long")
@Timeout(600)
final class ControlGatewaysTest extends TwoTenantLab {

  private LabSwitch gateway() {
    String name =
        api.call("GET", "routers/" + red.router(), "").object("router").text("quorate:switch");
    return lab.switches().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private JsonObject shown(LabSwitch of) {
    return api.call("GET", "switches/" + of.name(), "").object("switch");
  }

  /** A host that needs a tunnel to get out. */
  private Guest bootAwayFrom(LabSwitch gateway, String name, String address) {
    List<LabSwitch> others = lab.switches().stream().filter(each -> !each.equals(gateway)).toList();
    Guest guest = boot(red, name, address, others.getLast());
    traffic.assertReaches(guest.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
    return guest;
  }

  /** Frames vanish, and the carrier stays. */
  private void setUnderlay(LabSwitch of, boolean on) {
    lab.group()
        .run(
            lab.hub(),
            "ip link set %s-underlay %s".formatted(of.name(), on ? "master underlay" : "nomaster"));
  }

  /** Hides the socket that the controller dials, and ends its connection. */
  private static void loseController(LabSwitch of) {
    of.run("cd $OVS_RUNDIR; mv br-int.mgmt hidden.mgmt; ovs-appctl bridge/reconnect br-int");
  }

  private static void regainController(LabSwitch of) {
    of.run("cd $OVS_RUNDIR; mv hidden.mgmt br-int.mgmt");
  }

  private String gatewayMac() {
    return api.call(
            "GET", "ports?device_owner=network:router_gateway&device_id=" + red.router(), "")
        .objects("ports")
        .getFirst()
        .text("mac_address");
  }

  /** The switch to which the outside sends the router's frames. */
  private String placeOutside(String mac) {
    return lab.group()
        .run(lab.hub(), "bridge fdb show br outside | grep " + mac + " || true")
        .replaceAll("(?s).* dev (\\w+)-outside.*", "$1");
  }

  @Test
  void aGatewayThatLosesTheUnderlayMoves() {
    LabSwitch former = gateway();
    Guest guest = bootAwayFrom(former, "underlay", "10.1.0.41");
    setUnderlay(former, false);
    try {
      Patience.until("it is not isolated", () -> shown(former).text("status").equals("ISOLATED"));
      traffic.assertReaches(guest.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
      assertThat(gateway()).isNotEqualTo(former);
    } finally {
      setUnderlay(former, true);
    }
  }

  @Test
  void aGatewayThatLosesOnlyTheControllerLosesNoPacket() {
    LabSwitch held = gateway();
    Guest guest = bootAwayFrom(held, "control", "10.1.0.42");
    try (SteadyPing ping =
        traffic.steadyPing(guest.host().namespace(), SwitchLab.OUTSIDE_ADDRESS)) {
      loseController(held);
      try {
        Patience.until("it is not lost", () -> shown(held).text("status").equals("LOST"));
        api.awaitInstalled();
        assertThat(gateway()).isEqualTo(held);
        ping.assertNoLoss();
      } finally {
        regainController(held);
      }
    }
  }

  @Test
  void aGatewayThatLosesBothStaysSilentWhenTheUnderlayReturns() {
    LabSwitch former = gateway();
    Guest near = boot(red, "near", "10.1.0.43", former);
    Guest far = bootAwayFrom(former, "far", "10.1.0.44");
    traffic.assertReaches(near.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
    String mac = gatewayMac();
    loseController(former);
    setUnderlay(former, false);
    try {
      Patience.until(
          "the outside hears of no move", () -> !placeOutside(mac).equals(former.name()));
      traffic.assertReaches(far.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
      setUnderlay(former, true);
      traffic.assertReaches(near.host().namespace(), "10.1.0.44");

      traffic.assertIsolated(near.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
      assertThat(placeOutside(mac)).isEqualTo(gateway().name());
    } finally {
      setUnderlay(former, true);
      regainController(former);
    }
    traffic.assertReaches(near.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
  }

  /** Only the kernel's datapath outlives the daemon; build/kernel-guest runs this on it. */
  @Test
  void aGatewayWhoseDaemonStopsSendsOnlyUntilTheManualsCommandHasRun() throws IOException {
    String command =
        Files.readString(Invocation.ROOT.resolve("docs/built-on/logical-networks.md"))
            .replaceFirst("(?s).*ExecStopPost=-(.*?)\n.*", "$1");
    LabSwitch former = gateway();
    String near = boot(red, "stopped", "10.1.0.46", former).host().namespace();
    String far = bootAwayFrom(former, "running", "10.1.0.47").host().namespace();
    String mac = gatewayMac();
    String forget = "ip link set %s-outside type bridge_slave fdb_flush".formatted(former.name());
    try (SteadyPing _ = traffic.steadyPing(near, SwitchLab.OUTSIDE_ADDRESS)) {
      lab.group().run(near, "ip neighbour change 10.1.0.1 dev eth0 nud permanent");
      former.daemon("ovs-vswitchd").end(false);
      try {
        Patience.until("the router does not move", () -> hasLeft(former));
        if (!DATAPATH.equals(SwitchLab.USERSPACE)) {
          lab.group().run(lab.hub(), forget);
          Patience.until(
              "the old gateway is silent", () -> placeOutside(mac).equals(former.name()));
          former.run(command);
        }
        traffic.assertReaches(far, SwitchLab.OUTSIDE_ADDRESS);

        traffic.assertIsolated(near, SwitchLab.OUTSIDE_ADDRESS);
        assertThat(placeOutside(mac)).isEqualTo(gateway().name());
      } finally {
        former.startSwitchDaemon();
      }
    }
    traffic.assertReaches(near, SwitchLab.OUTSIDE_ADDRESS);
  }

  private boolean hasLeft(LabSwitch former) {
    JsonObject router = api.call("GET", "routers/" + red.router(), "").object("router");
    return router.has("quorate:switch") && !router.text("quorate:switch").equals(former.name());
  }

  @Test
  void aPortWhoseGroupLetsNothingInPingsItsGateway() {
    Guest guest = boot(red, "closed", "10.1.0.45", s2);
    String group = api.create("security_group", "\"project_id\": \"red\"").text("id");
    api.call(
        "PUT", "ports/" + guest.port(), "{\"port\": {\"security_groups\": [\"" + group + "\"]}}");
    api.awaitInstalled();

    traffic.assertReaches(guest.host().namespace(), "10.1.0.1");
  }
}
