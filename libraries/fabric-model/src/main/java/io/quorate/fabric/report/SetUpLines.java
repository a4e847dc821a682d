package io.quorate.fabric.report;

import io.quorate.base.file.Units;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.MemberHost;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The lines that say what a run's figures assume: its baseline, and the cost of processing. */
public final class SetUpLines {

  private SetUpLines() {}

  /** No line for a fabric that runs as its file has it. */
  public static Line baseline(Fabric fabric) {
    if (fabric.baseline() == Baseline.SWITCHES) {
      return Line.NONE;
    }
    String members =
        fabric.services().stream()
            .flatMap(each -> each.group().members().stream())
            .distinct()
            .collect(Collectors.joining(", "));
    List<String> unnamed =
        MemberHost.in(fabric).stream()
            .filter(MemberHost::hasDefaultLink)
            .map(MemberHost::name)
            .toList();
    String links =
        unnamed.isEmpty()
            ? ""
            : "; the default host link leads to "
                + (String.join(", ", unnamed).equals(members)
                    ? "each host"
                    : String.join(", ", unnamed));
    String what = fabric.baseline().isReplicated() ? "Paxos on " : "one copy, no disk, on ";
    return Line.of(Label.BASELINE, what + members + links).with("default-host-links", unnamed);
  }

  /** What processing has cost in a simulated run of switches. */
  public static Line cost(Fabric fabric) {
    Costs costs = fabric.costs();
    boolean hasServers =
        fabric.perService().stream().anyMatch(each -> each.hosts().stream().anyMatch(each::serves));
    long hostNs = hasServers ? costs.hostNs() : 0;
    List<String> parts = new ArrayList<>();
    if (costs.memberNs() > 0) {
      parts.add(Units.time(costs.memberNs()) + " at a member");
    }
    if (hostNs > 0) {
      parts.add(Units.time(hostNs) + " at a server");
    }
    String text =
        parts.isEmpty()
            ? "none: processing takes no time, so it does not limit the rate"
            : "each message takes " + String.join(", and ", parts);
    boolean isUnused = costs.hostNs() > hostNs && !fabric.baseline().isOnHosts();
    return Line.of(Label.COST, text + (isUnused ? "; \"host\" is unused without servers" : ""))
        .with("cost-ns", Line.object("member", costs.memberNs(), "host", hostNs))
        .when(fabric.hasPaxos());
  }
}
