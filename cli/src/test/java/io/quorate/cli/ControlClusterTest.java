package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.cli.LabTraffic.SteadyPing;
import io.quorate.fixture.Patience;
import io.quorate.operations.lab.LabHost;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.Live;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.topology.ProcessPriority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two controllers and a store of three members, each a process. Three real switches dial the
 * controllers with TLS, and the OpenStack client creates everything.
 */
@Live(
    openVSwitch = true,
    programs = {"openstack", "udhcpc", "ethtool", "ping", "curl", "busybox", "ovs-pki", "openssl"})
@Tag("long")
@Timeout(400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ControlClusterTest {

  private static final String CERTIFICATES =
      """
      pki="ovs-pki --batch --dir=$PWD/pki --log=$PWD/pki.log"
      $pki init
      $pki req+sign c controller
      $pki req+sign s switch
      """;

  private static final String NETWORKS =
      """
      network create outside --external --provider-network-type flat --provider-physical-network outside
      subnet create outside --network outside --subnet-range 203.0.113.0/24 --no-dhcp
      network create front
      subnet create front --network front --subnet-range 10.1.0.0/24
      network create back
      subnet create back --network back --subnet-range 10.2.0.0/24
      network create other
      subnet create other --network other --subnet-range 10.1.0.0/24
      router create r1
      router set r1 --external-gateway outside
      router add subnet r1 front
      router add subnet r1 back
      security group create web
      security group rule create web --protocol icmp
      security group rule create web --protocol tcp --dst-port 80:81
      port create web --network front --fixed-ip ip-address=10.1.0.11 --security-group web
      port create client --network front --fixed-ip ip-address=10.1.0.12
      port create mover --network front --fixed-ip ip-address=10.1.0.13 --security-group web
      port create db --network back --fixed-ip ip-address=10.2.0.11 --security-group web
      port create twin --network other --fixed-ip ip-address=10.1.0.11 --security-group web
      port create stranger --network other --fixed-ip ip-address=10.1.0.14
      floating ip create outside --floating-ip-address 203.0.113.211 --port web
      """;

  private final Map<String, Process> processes = new LinkedHashMap<>();
  private final Map<String, LabHost> hosts = new LinkedHashMap<>();
  private Path root;
  private SwitchLab lab;
  private LabTraffic traffic;

  @BeforeAll
  void build(@TempDir Path directory) throws IOException {
    root = directory;
    lab = SwitchLab.up(root.resolve("lab"), 3, false, TwoTenantLab.DATAPATH);
    traffic = new LabTraffic(lab);
    lab.group().run(lab.hub(), "cd " + root + "\n" + CERTIFICATES);
    writeFiles();
    List.of("m1", "m2", "m3", "c1", "c2").forEach(this::start);
    lab.switches().forEach(this::join);
    awaitSwitches("c1", _ -> true);
    awaitSwitches("c2", _ -> true);
    call(
        "c1",
        "POST",
        "physical-ports",
        "{\"physical_port\": {\"physical_network\": \"outside\", \"interface\": \"outside\"}}");
    openstack(NETWORKS);
    bootHosts();
  }

  /** Every other interface names its port by id. */
  private void bootHosts() throws IOException {
    List<JsonObject> ports = call("c2", "GET", "ports", "").objects("ports");
    int number = 0;
    for (String name : List.of("web", "client", "db", "mover", "twin", "stranger")) {
      LabHost host = lab.addHost(name);
      JsonObject port =
          ports.stream().filter(each -> each.text("name").equals(name)).findFirst().orElseThrow();
      host.wire(lab.switches().get(number++ % 3), port.text("mac_address"));
      host.plug(number % 2 == 0 ? name : port.text("id"));
      hosts.put(name, host);
    }
    hosts.values().forEach(LabHost::lease);
    for (String name : List.of("web", "db", "twin")) {
      Path site = Files.createDirectory(root.resolve(name));
      Files.writeString(site.resolve("index.html"), name);
      for (String port : List.of("80", "8080")) {
        lab.group()
            .start(
                "httpd",
                at(name),
                List.of("busybox", "httpd", "-f", "-p", port, "-h", site.toString()));
      }
    }
  }

  private void join(LabSwitch each) {
    Object[] words =
        """
        control join 192.168.76.254:6651:6641 192.168.76.254:6652:6642 --name %s --tunnel-ip %s \
        --datapath netdev --ovs-rundir %s --certificate %s/s-cert.pem --key %<s/s-privkey.pem \
        --trust %<s/pki/controllerca/cacert.pem\
        """
            .formatted(each.name(), each.tunnelIp(), each.runDirectory(), root)
            .split(" ", -1);
    for (String outcome : List.of("is configured", "is unchanged")) {
      Invocation joined = LabTraffic.in(each.namespace(), () -> Invocation.of(words));
      assertThat(joined.err()).isEmpty();
      assertThat(joined.out()).startsWith("switch " + each.name() + " " + outcome);
    }
    each.run("ovs-vsctl add-port br-int " + LabSwitch.OUTSIDE_DEVICE);
  }

  private void writeFiles() throws IOException {
    for (int id = 1; id <= 3; id++) {
      Files.writeString(
          root.resolve("m" + id + ".yaml"),
          """
          id: N
          listen: 127.0.0.1:700N
          clients: 127.0.0.1:237N
          data: data-N
          peers:
            - {id: 1, address: "127.0.0.1:7001"}
            - {id: 2, address: "127.0.0.1:7002"}
            - {id: 3, address: "127.0.0.1:7003"}
          """
              .replace("N", "" + id));
      Files.writeString(
          root.resolve("c" + id + ".yaml"),
          """
          name: cN
          listen: 127.0.0.1:969N
          store: {endpoints: ["127.0.0.1:2371", "127.0.0.1:2372", "127.0.0.1:2373"]}
          switches:
            openflow: 192.168.76.254:665N
            ovsdb: 192.168.76.254:664N
            tls: {certificate: c-cert.pem, key: c-privkey.pem, trust: pki/switchca/cacert.pem}
          """
              .replace("N", "" + id));
    }
  }

  @AfterAll
  void remove() {
    try (SwitchLab _ = lab) {
      KeptLogs.save(lab.group().directory());
    }
  }

  private void start(String name) {
    // Else the switches of other tests starve them for seconds.
    List<String> command = new ArrayList<>(ProcessPriority.PREFIX);
    command.addAll(JavaCommand.quick(Main.class, "-Xmx256m"));
    command.addAll(
        List.of(
            name.startsWith("m") ? "store" : "control", root.resolve(name + ".yaml").toString()));
    processes.put(name, lab.group().start(name, lab.hub(), command));
  }

  /** One client runs all commands, since its start takes longer than they do. */
  private void openstack(String commands) {
    String output =
        lab.group()
            .run(
                lab.hub(),
                "HOME=%s no_proxy='*' OS_AUTH_TYPE=none OS_ENDPOINT=http://127.0.0.1:9691 openstack <<END\n%sEND\n"
                    .formatted(root, commands));
    assertThat(output).doesNotContain("Exception", "Error", "error:");
  }

  private JsonObject call(String controller, String method, String path, String body) {
    ControlClient client = new ControlClient("http://127.0.0.1:969" + controller.substring(1));
    return LabTraffic.in(lab.hub(), () -> client.call(method, path, body));
  }

  private Optional<JsonObject> attempt(String controller, String path) {
    try {
      return Optional.of(call(controller, "GET", path, ""));
    } catch (UncheckedIOException notYet) {
      return Optional.empty();
    }
  }

  /** Waits until all three switches are up, each with an owner that passes the test. */
  private void awaitSwitches(String controller, Predicate<String> owner) {
    Patience.until(
        controller + " does not see three switches up",
        () ->
            attempt(controller, "switches").stream()
                    .flatMap(answer -> answer.objects("switches").stream())
                    .filter(each ->
                        each.text("status").equals("UP") && owner.test(each.text("controller")))
                    .count()
                == 3);
  }

  private String at(String host) {
    return Objects.requireNonNull(hosts.get(host)).namespace();
  }

  private String curl(String namespace, String target, double seconds) {
    return traffic.output(
        namespace, "curl --noproxy '*' -s -m %s http://%s/".formatted(seconds, target));
  }

  private void assertServes(String namespace, String target, String page) {
    Patience.until(
        target + " does not serve " + namespace, () -> curl(namespace, target, 5).equals(page));
  }

  @Test
  void pingAndCurlWorkWithinAndBetweenNetworksAndThroughAFloatingAddress() {
    assertThat(traffic.output(at("db"), "ip route"))
        .contains("default via 10.2.0.1", "src 10.2.0.11");
    for (String address :
        List.of("10.1.0.11", "10.1.0.1", "10.2.0.11", SwitchLab.OUTSIDE_ADDRESS)) {
      traffic.assertReaches(at("client"), address);
    }
    traffic.assertReaches(lab.hub(), "203.0.113.211");
    assertServes(at("client"), "10.1.0.11", "web");
    assertServes(at("client"), "10.2.0.11", "db");
    assertServes(lab.hub(), "203.0.113.211", "web");
    assertServes(at("db"), "203.0.113.211", "web");
  }

  @Test
  void tenantsAndSecurityGroupsIsolate() {
    assertServes(at("stranger"), "10.1.0.11", "twin");
    traffic.assertReaches(at("client"), "10.1.0.13");
    traffic.assertIsolated(at("stranger"), "10.1.0.13");
    traffic.assertIsolated(at("stranger"), "10.2.0.11");

    traffic.assertIsolated(at("web"), "10.1.0.12");
    assertServes(at("web"), "127.0.0.1:8080", "web");
    assertThat(curl(at("client"), "10.1.0.11:8080", 0.5)).isEmpty();
    openstack(
        "security group rule create web --protocol tcp --dst-port 8080 --remote-ip 10.1.0.12\n");
    assertServes(at("client"), "10.1.0.11:8080", "web");
    assertThat(curl(at("db"), "10.1.0.11:8080", 0.5)).isEmpty();
  }

  @Test
  void aMovedPortFollows() {
    LabHost mover = Objects.requireNonNull(hosts.get("mover"));
    for (LabSwitch to : lab.switches().reversed()) {
      mover.moveTo(to);
      mover.plug("mover");
      traffic.assertReaches(at("client"), "10.1.0.13");
      traffic.assertReaches(at("db"), "10.1.0.13");
    }
  }

  @Test
  void killingAnyControllerOrStoreMemberInterruptsNoEstablishedTraffic() throws IOException {
    try (SteadyPing within = traffic.steadyPing(at("client"), "10.1.0.11");
        SteadyPing routed = traffic.steadyPing(at("client"), "10.2.0.11");
        SteadyPing out = traffic.steadyPing(at("db"), SwitchLab.OUTSIDE_ADDRESS);
        SteadyPing in = traffic.steadyPing(lab.hub(), "203.0.113.211");
        ServerSocket listening = LabTraffic.in(lab.hub(), () -> new ServerSocket(7000));
        Socket client =
            LabTraffic.in(at("client"), () -> new Socket(SwitchLab.OUTSIDE_ADDRESS, 7000));
        Socket server = listening.accept()) {
      client.setSoTimeout(Patience.LIMIT_MS);
      for (String victim : List.of("m1", "c1", "m2", "c2", "m3")) {
        Objects.requireNonNull(processes.get(victim)).destroyForcibly().onExit().join();
        String survivor = victim.equals("c1") ? "c2" : "c1";
        awaitSwitches(survivor, owner -> !owner.equals(victim));
        Patience.until(
            "nothing is installed without " + victim,
            () -> attempt(survivor, "installed?timeout=5").isPresent());

        List.of(within, routed, out, in).forEach(SteadyPing::assertNoLoss);
        server.getOutputStream().write(7);
        assertThat(client.getInputStream().read()).isEqualTo(7);
        start(victim);
      }
    }
    awaitSwitches("c2", _ -> true);
  }
}
