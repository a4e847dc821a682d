package io.quorate.operations.service;

import io.quorate.base.text.Printable;
import io.quorate.fabric.Machine;
import io.quorate.fabric.report.Line;
import io.quorate.operations.machine.AgentRequest;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machine.SilentMachine;
import io.quorate.operations.server.ServerFileNotes;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What {@code live status} prints about a fabric on several machines. */
public record JoinedStatus(JoinedFabric joined) {

  /** A heading, then a line for each machine, each problem, each switch and each troubled host. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    try {
      AgentRequest.Survey.Answer survey = joined.survey();
      joined.machines().all().forEach(each -> lines.add(status(each)));
      survey.problems().forEach(each -> lines.add("problem: " + Printable.line(each)));
      if (!survey.linksDown().isEmpty()) {
        lines.add("links down: " + String.join(", ", survey.linksDown()));
      }
      lines.addAll(joined.describe());
      if (Files.exists(RunFile.LAUNCH_OPTIONS.in(joined.runDirectory()))) {
        LiveFabric own = LiveFabric.open(joined.runDirectory());
        lines.addAll(AutomaticRestart.describe(joined, own));
        lines.addAll(ServerFileNotes.of(own));
        lines.addAll(ServiceRescue.advice(joined, own));
      }
    } catch (TopologyException e) {
      lines.add(String.valueOf(e.getMessage()));
    }
    lines.replaceAll(each -> "  " + each);
    lines.addFirst(
        "%s, on %s, seen from %s"
            .formatted(
                joined.fabric().name(),
                Line.counted(joined.machines().all().size(), "machine"),
                joined.self()));
    return lines;
  }

  private String status(Machine machine) {
    String state;
    try {
      var ping =
          joined
              .request(machine.name(), new MachineRequest.Ping(0), MachineRequest.Ping.Answer.class)
              .answer();
      DatapathKind datapath = ping.datapath();
      state =
          datapath == null
              ? "has not built its part"
              : ping.links().name().toLowerCase(Locale.ROOT) + " links, " + datapath.description();
    } catch (SilentMachine silent) {
      state = "does not answer";
    }
    return "%s (%s): %s".formatted(machine.name(), machine.address(), state);
  }
}
