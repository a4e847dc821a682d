package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.sim.network.Network;
import io.quorate.sim.network.PacketPath;
import io.quorate.sim.network.PathTracer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate path}: one packet, table by table. */
@Command(
    name = "path",
    description = {
      "Starts the network in the simulator, then shows each switch, table and entry that the packet"
          + " passes through, and why its path ends. If it does not arrive, the entry that came"
          + " closest to matching is also shown. See docs/files/networks.md."
    },
    footer = {
      "  ./quorate path fabrics/campus.yaml --from h1 'udp,nw_dst=10.0.2.7,tp_dst=53'",
      "  ./quorate path fabrics/campus.yaml --from h1 'icmp,nw_dst=h2' --back"
    })
final class PathVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file without `paxos`.")
  private String fabricName = "";

  @Parameters(
      index = "1",
      paramLabel = "PACKET",
      description =
          "icmp, tcp, udp or arp, and fields in ovs-ofctl syntax; a host's name stands for"
              + " its address. The sender fills in the rest.")
  private String packet = "";

  @Option(names = "--from", required = true, paramLabel = "HOST", description = "The sending host.")
  private String from = "";

  @Option(
      names = "--after",
      paramLabel = "PACKET",
      description = "Send this packet first, for apps that keep state. Repeatable.")
  private List<String> earlier = new ArrayList<>();

  @Option(names = "--back", description = "Also follow the receiver's reply.")
  private boolean back;

  @Option(
      names = "--near",
      description = "Show the entry that came closest to matching in every table.")
  private boolean near;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  PathVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fabric fabric = KeptTables.plainNetwork(console, fabricName, "path");
    List<String> hosts = fabric.networkHosts().stream().map(Host::name).toList();
    if (!hosts.contains(from)) {
      throw BadFile.whole(
          fabricName, "has no host " + from, Nearest.advice(from, hosts, "its hosts are"));
    }
    Network network = new Network(fabric, 1);
    PathTracer tracer = new PathTracer(network);
    earlier.forEach(each -> tracer.trace(from, each, true));
    List<PacketPath> paths = tracer.trace(from, packet, back);
    network.channels().warnings().forEach(each -> console.complain("warning: " + each));
    PathReport report =
        new PathReport(
            paths, back && paths.size() == 1, fabric.apps(), network.controller()::names, near);
    console.out().print(report, json);
    network
        .violations()
        .forEach(each -> console.complain("VIOLATION " + each.invariant() + ": " + each.what()));
    return network.violations().isEmpty() ? ExitCode.FINE : ExitCode.VIOLATION;
  }
}
