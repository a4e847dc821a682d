package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.cli.DemoTenants.Guest;
import io.quorate.cli.DemoTenants.Tenant;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.server.ControlServer;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.operations.join.JoinOptions;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.KeptLogs;
import io.quorate.trunk.config.Address;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three real switches, a controller and two tenants, which the tests of a class share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoTenantLab {
  /** build/kernel-guest chooses {@code system}, since its kernel has Open vSwitch's module. */
  static final String DATAPATH = System.getProperty("quorate.lab.datapath", SwitchLab.USERSPACE);

  SwitchLab lab;
  LabSwitch s1;
  LabSwitch s2;
  LabSwitch s3;
  LabTraffic traffic;
  LabControllers controllers;
  ControlServer controller;
  ControlClient api;
  DemoTenants tenants;
  Tenant red;
  Guest red1;
  Guest blue1;

  @BeforeAll
  void build(@TempDir Path root) {
    lab = SwitchLab.up(root.resolve("lab"), 3, false, DATAPATH);
    lab.switches()
        .forEach(each -> each.join(List.of(JoinOptions.Peer.parse("127.0.0.1", true)), null));
    s1 = lab.switches().get(0);
    s2 = lab.switches().get(1);
    s3 = lab.switches().get(2);
    traffic = new LabTraffic(lab);
    controllers = new LabControllers(lab);
    controller = controllers.start("c1", true, ReservedPorts.take());
    api = new ControlClient(controller.endpoint());
    controller.ready().join();
    tenants = new DemoTenants(lab, api);
    red = tenants.add("red");
    red1 = boot(red, "red1", "10.1.0.11", s1);
    blue1 = boot(tenants.add("blue"), "blue1", "10.1.0.11", s2);
  }

  @BeforeEach
  void settle() {
    awaitWitnesses();
  }

  /** Neither our own deletions nor the switch's way to write a flow may pass for a stranger's. */
  @AfterEach
  void noFalseAlarm() {
    List<String> log = List.copyOf(controllers.log());
    controllers.log().clear();
    assertThat(log)
        .noneMatch(line -> line.contains("somebody else") || line.contains("refused change"));
  }

  @AfterAll
  void remove() {
    try (SwitchLab _ = lab;
        LabControllers _ = controllers;
        ControlServer _ = controller) {
      KeptLogs.save(lab.group().directory());
    }
  }

  Guest boot(Tenant tenant, String name, String address, LabSwitch at) {
    Guest guest = tenants.plug(tenant, name, address, at);
    awaitActive(guest, at);
    guest.host().lease();
    return guest;
  }

  JsonObject port(Guest guest) {
    return api.call("GET", "ports/" + guest.port(), "").object("port");
  }

  void awaitActive(Guest guest, LabSwitch at) {
    Patience.until(
        guest.host().device() + " is not active on " + at.name(),
        () -> api.isActive(guest.port()) && port(guest).text("quorate:switch").equals(at.name()));
    api.awaitInstalled();
  }

  /** Until then, the guards in the switches' flows may change, and gateways may move. */
  void awaitWitnesses() {
    Patience.until(
        "a BFD session is not up",
        () ->
            api.call("GET", "switches", "").objects("switches").stream()
                .allMatch(each ->
                    each.text("status").equals("UP")
                        && each.objects("interfaces").stream()
                                .filter(
                                    it -> TunnelWatch.isPortName(it.text("name")) && it.flag("up"))
                                .count()
                            == 2));
    // One round for the switches to get their guards, and one for the store to know of that.
    api.awaitInstalled();
    api.awaitInstalled();
  }

  LabControllers.StoreLink restart(Runnable meanwhile) {
    controller.close();
    LabControllers.StoreLink link = controllers.newLink();
    try {
      meanwhile.run();
    } finally {
      controller = controllers.start("c1", true, portOf(api), link);
      controller.ready().join();
    }
    return link;
  }

  static int portOf(ControlClient client) {
    return Address.parse(client.endpoint().substring("http://".length())).port();
  }

  /** Without those that the switch has learned, which have time-outs. */
  static String dump(LabSwitch of, String options) {
    return of.run(
        "ovs-ofctl -O OpenFlow13 %s dump-flows br-int | grep -v '^[^(]*_timeout='"
            .formatted(options));
  }

  static String flows(LabSwitch of) {
    return dump(of, "--no-stats --no-names");
  }

  static void assertFlows(LabSwitch of, String expected) {
    assertThat(flows(of).lines()).containsExactlyInAnyOrderElementsOf(expected.lines().toList());
  }

  static double secondsSinceLastFlowWasWritten(LabSwitch of) {
    return Pattern.compile("duration=([\\d.]+)s")
        .matcher(dump(of, ""))
        .results()
        .mapToDouble(each -> Double.parseDouble(each.group(1)))
        .min()
        .orElseThrow();
  }
}
