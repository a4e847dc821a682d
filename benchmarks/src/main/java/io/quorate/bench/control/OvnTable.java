package io.quorate.bench.control;

import io.quorate.bench.Rows;
import io.quorate.bench.Samples;
import io.quorate.bench.control.Cloud.Vm;
import io.quorate.operations.lab.LabHost;
import io.quorate.operations.lab.SwitchLab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Measures Quorate and OVN on two new switches each, and Quorate with ten times the networks.
 *
 * <p>Two switches in namespaces have 200 networks of 10 ports, half on each, and 20 routers. The
 * ports' interfaces are dummies, except those that ping. OVN has port security and no ACLs; Quorate
 * has port security, the default security group, and its own store. Time and memory are those of
 * all the controller's processes, without Open vSwitch's. A first start begins with a full store,
 * no daemon, and switches that it has never seen. A change creates a port whose interface is
 * waiting, by one request without starting a process; its host pings one on the other switch every
 * 5 ms. The request waits until the switches are idle, because a new interface keeps one that has
 * thousands busy for a second or two. Each round has seven changes. With ten times the networks,
 * two ports of each are plugged in.
 */
public final class OvnTable {

  private static final Cloud USUAL = new Cloud(200, Cloud.PORTS_PER_NETWORK);

  /** Open vSwitch itself is slow with 10,000 interfaces, so each network has one on each switch. */
  private static final Cloud TENFOLD = new Cloud(2_000, 2);

  private static final List<String> ROWS = List.of("quorate", "ovn", "tenfold");
  private static final Duration PING_START = Duration.ofMillis(100);
  private static final int CHANGES = 7;
  private static final List<String> FIGURES =
      List.of(
          "a new port until its first ping, p50 (ms)",
          "the same, mean (ms)",
          "processor time for one change, mean (ms)",
          "first start until all ports are up (s)",
          "flows on a switch",
          "resident memory (MB)");

  private final SwitchLab lab;
  private final NetworkController controller;

  private OvnTable(SwitchLab lab, NetworkController controller) {
    this.lab = lab;
    this.controller = controller;
  }

  /** The arguments are the number of rounds, and {@code all} or some of {@link #ROWS}. */
  public static void main(String[] arguments) {
    List<String> rows = Rows.chosen(arguments[1], ROWS);
    Samples samples = new Samples();
    Samples.repeat(
        arguments[0],
        () -> {
          for (String row : rows) {
            samples.add(
                row,
                measure(
                    row.equals("ovn") ? Ovn::new : QuorateControl::new,
                    row.equals("tenfold") ? TENFOLD : USUAL));
          }
        });
    System.out.printf(
        "| | Quorate | OVN %s | ratio | ten times the networks | of the usual |%n", Ovn.version());
    System.out.println("| --- |" + " ---: |".repeat(5));
    for (int i = 0; i < FIGURES.size(); i++) {
      Samples.Series ours = samples.series("quorate", i);
      Samples.Series theirs = samples.series("ovn", i);
      Samples.Series tenfold = samples.series("tenfold", i);
      System.out.printf(
          "| %s | %s | %s | %s | %s | %s |%n",
          FIGURES.get(i),
          ours.text(1),
          theirs.text(1),
          ours.ratioTo(theirs),
          tenfold.text(1),
          tenfold.ratioTo(ours));
    }
  }

  private static double[] measure(Function<SwitchLab, NetworkController> contender, Cloud cloud) {
    Path folder = Path.of("/var/tmp", "quorate-ovn-" + ProcessHandle.current().pid());
    try (SwitchLab lab = SwitchLab.up(folder, 2, true);
        NetworkController controller = contender.apply(lab)) {
      return new OvnTable(lab, controller).measure(cloud);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private double[] measure(Cloud cloud) throws IOException, InterruptedException {
    controller.prepare(cloud);
    cloud.plugDummies(lab);
    long startNs = System.nanoTime();
    controller.start(cloud.plugged().size());
    double coldSeconds = (System.nanoTime() - startNs) / 1e9;

    DaemonUsage usage = new DaemonUsage(controller.processes());
    DaemonUsage switches =
        new DaemonUsage(
            lab.switches().stream().map(each -> each.daemon("ovs-vswitchd").pid()).toList());
    Vm target = new Vm(0, Cloud.PORTS_PER_NETWORK + 1);
    LabHost answering = host(target);
    controller.add(target);
    List<Double> pingMs = new ArrayList<>();
    List<Double> processorMs = new ArrayList<>();
    for (int i = 0; i <= CHANGES; i++) {
      Vm added = new Vm(0, Cloud.PORTS_PER_NETWORK + 2 * i);
      LabHost asking = host(added);
      asking.run("ip neighbour add %s lladdr %s dev eth0".formatted(target.ip(), target.mac()));
      answering.run("ip neighbour add %s lladdr %s dev eth0".formatted(added.ip(), added.mac()));
      // A new interface keeps a switch that has thousands busy for a second or two.
      var _ = switches.quietNs();
      long beforeNs = usage.quietNs();
      pingMs.add(untilFirstPing(asking, added, target));
      processorMs.add((usage.quietNs() - beforeNs) / 1e6);
    }
    String flows = lab.switches().getFirst().run("ovs-ofctl -O OpenFlow13 dump-aggregate br-int");
    // The first change also resolves the tunnel's next hop.
    Samples.Series pings = new Samples.Series(pingMs.subList(1, pingMs.size()));
    return new double[] {
      pings.median(),
      pings.mean(),
      new Samples.Series(processorMs.subList(1, processorMs.size())).mean(),
      coldSeconds,
      Double.parseDouble(flows.replaceAll("(?s).*flow_count=(\\d+).*", "$1")),
      usage.residentMegabytes()
    };
  }

  /** A host that is plugged in, and waits for its port to be created. */
  private LabHost host(Vm port) {
    LabHost host = lab.addHost(port.name());
    host.wire(port.switchIn(lab), port.mac());
    host.run("ip address add " + port.ip() + "/24 dev eth0");
    host.plug(port.name());
    return host;
  }

  /** The host pings every 5 ms, from before the request. */
  private double untilFirstPing(LabHost asking, Vm added, Vm target)
      throws IOException, InterruptedException {
    String ping =
        "ip netns exec %s ping -n -c 1 -w 60 -i 0.005 %s"
            .formatted(asking.namespace(), target.ip());
    Process pinging = new ProcessBuilder(ping.split(" ", -1)).start();
    try {
      Thread.sleep(PING_START);
      long startNs = System.nanoTime();
      controller.add(added);
      if (pinging.waitFor() != 0) {
        throw new IOException(added.name() + " got no answer");
      }
      return (System.nanoTime() - startNs) / 1e6;
    } finally {
      pinging.destroy();
    }
  }
}
