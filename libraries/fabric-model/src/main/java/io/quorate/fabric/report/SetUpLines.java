package io.quorate.fabric.report;

import io.quorate.base.file.Units;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Costs;
import io.quorate.fabric.Costs.PerMessage;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.MemberHost;
import io.quorate.fabric.Switch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    List<Switch> places =
        fabric.switches().stream()
            .filter(at -> fabric.services().stream().anyMatch(e -> e.group().node(at.name()) > 0))
            .toList();
    boolean hasServers =
        fabric.baseline() != Baseline.UNREPLICATED_SWITCH
            && fabric.perService().stream()
                .anyMatch(each -> each.hosts().stream().anyMatch(each::serves));
    Optional<PerMessage> inSwitch =
        places.stream().filter(each -> !each.isHost()).findAny().map(_ -> costs.member());
    Optional<PerMessage> onHost =
        places.stream()
            .filter(Switch::isHost)
            .findAny()
            .map(each -> Costs.ofMember(fabric, each))
            .or(() -> hasServers ? Optional.of(costs.host()) : Optional.empty());
    Map<String, Object> timesNs = new LinkedHashMap<>();
    List<String> parts = new ArrayList<>();
    PerMessage member = inSwitch.orElse(PerMessage.FREE);
    PerMessage host = onHost.orElse(PerMessage.FREE);
    for (Part each :
        List.of(
            new Part("member", member.receiveNs(), "to receive in a switch"),
            new Part("member-send", member.sendNs(), "to send from a switch"),
            new Part("host", host.receiveNs(), "to receive on a host"),
            new Part("host-send", host.sendNs(), "to send from a host"),
            new Part("execute", costs.executeNs(), "to execute"),
            new Part("hop", costs.hopNs(), "for a hop"),
            new Part("link", costs.linkNs(), "for a link"),
            new Part("client", costs.clientNs(), "at the client"))) {
      timesNs.put(each.key(), each.ns());
      if (each.ns() > 0) {
        parts.add(Units.time(each.ns()) + " " + each.purpose());
      }
    }
    String text =
        parts.isEmpty()
            ? "none: processing takes no time, so it does not limit the rate"
            : String.join(", ", parts);
    boolean isUnused = onHost.isEmpty() && !costs.host().equals(PerMessage.FREE);
    return Line.of(Label.COST, text + (isUnused ? "; \"host\" is unused without servers" : ""))
        .with("cost-ns", timesNs)
        .with(
            "cost-places",
            Stream.concat(inSwitch.map(_ -> "member").stream(), onHost.map(_ -> "host").stream())
                .toList())
        .with("member-hosts", places.stream().filter(Switch::isHost).map(Switch::name).toList())
        .when(fabric.hasPaxos());
  }

  private record Part(String key, long ns, String purpose) {}
}
