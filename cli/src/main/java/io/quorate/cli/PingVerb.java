package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.sim.network.PingAll;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate ping}: the reachability matrix of a plain network. */
@Command(
    name = "ping",
    description = {
      "In the simulator, every host pings every other, and tries every listening port and every"
          + " address in `expect`. Exit code 1 if the result differs from `expect`, from the other"
          + " file, or with a link down. See docs/files/networks.md."
    },
    footer = {
      "  ./quorate ping fabrics/campus.yaml",
      "  ./quorate ping fabrics/campus.yaml --against old.yaml --each-link-down"
    })
final class PingVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file without `paxos`.")
  private String fabricName = "";

  @Option(
      names = "--against",
      paramLabel = "FABRIC",
      description = "Also list the differences from this other version of the network.")
  private @Nullable String against;

  @Option(
      names = "--each-link-down",
      description = "Also take down each link between switches in turn, and list what that breaks.")
  private boolean eachLinkDown;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for link latency and loss. Default: 1.")
  private long seed = 1;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  PingVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fabric fabric = KeptTables.plainNetwork(console, fabricName, "ping");
    Fabric other = against == null ? null : KeptTables.plainNetwork(console, against, "ping");
    if (eachLinkDown && fabric.switchLinks().isEmpty()) {
      throw BadFile.whole(
          "--each-link-down", fabricName + " has no link between switches", "leave it out");
    }
    List<ReachProbe> probes = ReachProbe.all(fabric);
    PingAll result = ping(fabric, probes);
    result.warnings().forEach(each -> console.complain("warning: " + each));
    PingReport report = new PingReport(result);
    report.compare("expect", result, Reachability.expected(fabric));
    if (other != null && result.violations().isEmpty()) {
      compareVersions(report, fabric, other);
    }
    if (eachLinkDown && result.violations().isEmpty()) {
      compareLinkFailures(report, fabric, probes, result.reachability());
    }
    console.out().print(report, json);
    if (!report.isFine()) {
      return ExitCode.VIOLATION;
    }
    boolean isWhole =
        other == null
            || (extraHosts(fabric, other).isEmpty() && extraHosts(other, fabric).isEmpty());
    return isWhole ? ExitCode.FINE : ExitCode.UNKNOWN;
  }

  private PingAll ping(Fabric fabric, List<ReachProbe> probes) {
    try (StatusLine line = new StatusLine(console)) {
      return PingAll.of(fabric, seed, probes, line::offer);
    }
  }

  private void compareVersions(PingReport report, Fabric fabric, Fabric other) {
    warnOfExtraHosts(fabric, other, fabricName);
    warnOfExtraHosts(other, fabric, String.valueOf(against));
    List<ReachProbe> common = PingAll.commonProbes(fabric, other);
    PingAll before = ping(other, common);
    report.compare(
        "against " + against,
        before.violations().isEmpty() ? ping(fabric, common) : before,
        before.reachability());
  }

  private static List<String> extraHosts(Fabric fabric, Fabric other) {
    List<String> extra = new ArrayList<>(fabric.hosts().stream().map(Host::name).toList());
    extra.removeAll(other.hosts().stream().map(Host::name).toList());
    return extra;
  }

  private void warnOfExtraHosts(Fabric fabric, Fabric other, String file) {
    List<String> extra = extraHosts(fabric, other);
    if (!extra.isEmpty()) {
      console.complain(
          "not compared, because only " + file + " has them: " + String.join(", ", extra));
    }
  }

  private void compareLinkFailures(
      PingReport report, Fabric fabric, List<ReachProbe> probes, Reachability intact) {

    try (StatusLine line = new StatusLine(console)) {
      for (Link link : fabric.switchLinks()) {
        String what = link.name() + " down";
        PingAll result =
            PingAll.withLinkDown(
                fabric, seed, probes, link, status -> line.offer(() -> what + ": " + status.get()));
        report.compare(what, result, intact);
      }
    }
  }
}
