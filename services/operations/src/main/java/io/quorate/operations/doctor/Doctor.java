package io.quorate.operations.doctor;

import io.quorate.base.text.Printable;
import io.quorate.operations.machine.AgentRequest;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.ovs.mininet.AttachOptions;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.RunningFabric;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Examines this machine and what is live on it. Changes nothing; most of it needs root. */
public final class Doctor {

  private Doctor() {}

  /**
   * What to look at.
   *
   * @param root directory of live fabrics' run directories
   * @param programs where programs are looked for
   * @param switchDirectory where an Open vSwitch that is not ours, such as Mininet's, has its
   *     sockets
   */
  public record Subject(Path root, SystemPrograms programs, Path switchDirectory) {

    public static Subject ofThisMachine() {

      return new Subject(
          UpOptions.defaultRoot(),
          SystemPrograms.ofThisProcess(),
          AttachOptions.defaultOvsDirectory());
    }
  }

  public static List<Finding> examine(Subject subject) {
    List<Finding> findings = new ArrayList<>();
    Checkup checkup =
        new Checkup(subject.programs(), new Shell(subject.root(), subject.programs()), findings);
    new MachineCheck(checkup).run();
    if (checkup.has("ip") && checkup.has("nsenter")) {
      List<RunningFabric> runs = RunningFabric.all(subject.root());
      new RunCheck(subject.root(), runs, checkup).run();
      new InterfaceCheck(checkup).run(runs);
      new SwitchCheck(checkup).run(runs, subject.switchDirectory());
    }
    JoinedFabric.names().forEach(name -> examineMachines(name, checkup));
    findings.sort(Comparator.comparing(Finding::severity));
    return findings;
  }

  /** The agents check the set-up of a fabric on several machines, and know the others' findings. */
  private static void examineMachines(String name, Checkup checkup) {
    try {
      JoinedFabric joined = new JoinedFabric(AgentFiles.root().resolve(name));
      AgentRequest.Survey.Answer survey = joined.survey();
      survey.problems().forEach(each -> machinesError(name, each, checkup));
      for (String link : survey.linksDown()) {
        checkup.warning(
            "link-down",
            name,
            "link " + link + " is down",
            "check its machines, its cable, or UDP port "
                + joined.machines().tunnelPort()
                + " of its tunnel");
      }
    } catch (TopologyException e) {
      machinesError(name, String.valueOf(e.getMessage()), checkup);
    }
  }

  private static void machinesError(String name, String problem, Checkup checkup) {
    String[] parts = Printable.line(problem).split("; ", 2);
    checkup.error("machines", name, parts[0], parts.length == 1 ? "" : parts[1]);
  }
}
