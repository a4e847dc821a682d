package io.quorate.bench.control;

import io.quorate.bench.Rows;
import io.quorate.bench.Samples;
import io.quorate.operations.join.JoinOptions;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.ProcessPriority;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Kills the only controller of 10 switches, and of 100, and starts it again at once.
 *
 * <p>Each switch has its own daemons and ten ports, dials the controller with TLS, and watches its
 * tunnels by BFD. There is a network for each switch, and a router with a gateway for every ten
 * networks. Only with 100 switches, which alone can fill two cores, the controller has a higher
 * priority. A restart is over when all switches have confirmed their tables to the new process. It
 * includes Open vSwitch's pauses between attempts to connect. A flow counts as written again if it
 * is younger than the new process.
 */
public final class RestartTable {

  private static final List<String> SWITCHES = List.of("10", "100");
  private static final int CROWD = 100;

  /** Open vSwitch also shortens its pauses again only after a connection has lasted. */
  private static final Duration CALM = Duration.ofSeconds(10);

  private static final Pattern FLOW_AGE = Pattern.compile("duration=([\\d.]+)s");

  private static final String LISTENERS =
      """
      {openflow: '%s:6653', ovsdb: '%<s:6640',
       tls: {certificate: lab.pem, key: lab.key, trust: ca.pem}}\
      """
          .formatted(SwitchLab.CONTROL_ADDRESS);

  /** RSA, as ovs-pki makes them. */
  private static final String KEYS =
      """
      new='openssl req -newkey rsa:2048 -nodes -x509 -days 365'
      $new -subj /CN=ca -keyout ca.key -out ca.pem
      $new -subj /CN=lab -keyout lab.key -out lab.pem -CA ca.pem -CAkey ca.key \
        -addext basicConstraints=CA:FALSE
      """;

  private final SwitchLab lab;
  private final Path folder;
  private final Cloud cloud;
  private final ControlProcess control;

  private RestartTable(SwitchLab lab) {
    this.lab = lab;
    this.folder = RunFile.CONTROLLER.in(lab.group().directory());
    this.cloud = new Cloud(lab.switches().size(), Cloud.PORTS_PER_NETWORK);
    this.control =
        new ControlProcess(
            folder, lab.switches().size() < CROWD ? List.of() : ProcessPriority.PREFIX);
  }

  /** The arguments are the number of restarts, and {@code all} or some of {@link #SWITCHES}. */
  public static void main(String[] arguments) {
    int rounds = Integer.parseInt(arguments[0]);
    Path directory = Path.of("/var/tmp", "quorate-restart-" + ProcessHandle.current().pid());
    Samples samples = new Samples();
    for (String count : Rows.chosen(arguments[1], SWITCHES)) {
      try (SwitchLab lab = SwitchLab.up(directory, Integer.parseInt(count), true)) {
        NetworkNamespace.callIn(
                NetworkNamespace.named(lab.hub()), () -> new RestartTable(lab).measure(rounds))
            .forEach(figures -> samples.add(count, figures));
      }
    }
    samples.print(
        1,
        "switches",
        "all are back (s)",
        "processor time (s)",
        "resident memory (MB)",
        "flows written again");
  }

  private List<double[]> measure(int rounds) {
    try (control) {
      prepare();
      double[][] figures = new double[rounds][];
      for (int round = 0; round < rounds; round++) {
        figures[round] = restart("restart" + round);
      }
      return List.of(figures);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void prepare() throws IOException, InterruptedException {
    lab.group().run(lab.hub(), "mkdir -p '%s'; cd '%<s'; %s".formatted(folder, KEYS));
    control.launch("filling", LISTENERS);
    control.fill(cloud, Map.of("external_gateway_info", Map.of("network_id", externalNetwork())));
    control.close();
    List<JoinOptions.Peer> peers =
        List.of(JoinOptions.Peer.parse(SwitchLab.CONTROL_ADDRESS, false));
    JoinOptions.KeyFiles keys =
        new JoinOptions.KeyFiles(
            folder.resolve("lab.pem"), folder.resolve("lab.key"), folder.resolve("ca.pem"));
    lab.switches().forEach(each -> each.join(peers, keys));
    cloud.plugDummies(lab);
    control.launch("first", LISTENERS);
    awaitInstalled();
  }

  private String externalNetwork() throws IOException, InterruptedException {
    Map<String, ?> port =
        Map.of("physical_network", "outside", "interface", LabSwitch.OUTSIDE_DEVICE);
    control.call("POST", "physical-ports", Map.of("physical_port", port));
    Map<String, ?> network =
        Map.of(
            "router:external", true,
            "provider:network_type", "flat",
            "provider:physical_network", "outside");
    String id = control.create("networks", Stream.of(network)).getFirst();
    control.create(
        "subnets", Stream.of(Map.of("network_id", id, "ip_version", 4, "cidr", "203.0.113.0/24")));
    return id;
  }

  private void awaitInstalled() throws IOException, InterruptedException {
    control.awaitInstalled(lab.switches().size(), cloud.plugged().size());
  }

  /** BFD sessions come up after the ports, and each changes the store. */
  private void awaitCalm() throws IOException, InterruptedException {
    long before;
    do {
      before = revision();
      Thread.sleep(CALM);
    } while (revision() != before);
  }

  private long revision() throws IOException, InterruptedException {
    return control.call("GET", "changes", null).number("revision");
  }

  private double[] restart(String name) throws IOException, InterruptedException {
    awaitCalm();
    control.process().destroyForcibly().waitFor();
    long startNs = System.nanoTime();
    control.launch(name, LISTENERS);
    awaitInstalled();
    double seconds = secondsSince(startNs);
    DaemonUsage usage = new DaemonUsage(List.of(control.process().pid()));
    return new double[] {
      seconds,
      usage.processorNs() / 1e9,
      usage.residentMegabytes(),
      lab.switches().stream().mapToDouble(each -> flowsWrittenSince(startNs, each)).sum()
    };
  }

  private static double flowsWrittenSince(long startNs, LabSwitch of) {
    String flows = of.run("ovs-ofctl -O OpenFlow13 dump-flows br-int");
    double age = secondsSince(startNs);
    return (double)
        FLOW_AGE
            .matcher(flows)
            .results()
            .filter(it -> Double.parseDouble(it.group(1)) < age)
            .count();
  }

  private static double secondsSince(long startNs) {
    return (System.nanoTime() - startNs) / 1e9;
  }
}
