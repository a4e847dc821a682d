package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.SimulatedReport;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code quorate demo}: a shipped fabric under a shipped fault schedule. */
@Command(
    name = "demo",
    description = {
      "Runs the built-in fabric wan-three through five seconds of crashes, cuts, partitions, loss, duplication, delay and reordering, then heals it and checks what the clients saw. Writes a run directory under runs/."
    },
    footer = {"  ./quorate demo"})
final class DemoVerb implements Callable<Integer> {

  static final String FABRIC = "fabrics/wan-three.yaml";
  private static final String FAULTS = "faults/rough-weather.yaml";
  private static final long SEED = 1;

  private final Console console;

  DemoVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    ScenarioOptions options = new ScenarioOptions();
    Scenarios scenarios = options.read(console, FABRIC, FAULTS, false);
    Scenario scenario = scenarios.bySeed().apply(SEED);
    console.out().print(announcement(scenario));
    SimulatedRuns runs = new SimulatedRuns(console, options.budget());
    SimulatedRuns.Saved saved = runs.runNumbered(scenario, true);
    String view =
        ShellText.word(console.command()) + " view " + ShellText.word(saved.place().toString());
    return console.print(
        SimulatedReport.of(scenario, saved.result())
            .plus(runs.footer(saved))
            .plus(Line.of(Label.VIEW_IT, view)),
        false);
  }

  private static String announcement(Scenario scenario) {
    Fabric fabric = scenario.fabric();
    long clients = fabric.hosts().stream().filter(host -> host.role() == Host.Role.CLIENT).count();
    return String.format(
        "%s: %s clients, %s switches (%s order packets), %s service hosts; %s faults to come%n",
        FABRIC,
        clients,
        fabric.switches().size(),
        String.join(", ", fabric.group().members()),
        fabric.hosts().size() - clients,
        scenario.faults().faults().size());
  }
}
