package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.operations.doctor.Doctor;
import io.quorate.operations.doctor.Finding;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate doctor}: what is wrong with this machine, and how to fix it. */
@Command(
    name = "doctor",
    description = {
      "Checks Open vSwitch, capabilities, offloads, MTUs, socket buffers, Mininet's Python,"
          + " shadowed flows, leftovers of killed runs, and the machines of a joined fabric"
          + " (docs/run/doctor.md). Changes nothing."
    },
    footer = {"  sudo ./quorate doctor", "  sudo ./quorate doctor --json"})
final class DoctorVerb implements Callable<Integer> {

  private final Console console;

  @Option(names = "--json", description = "Print the findings as a JSON array.")
  private boolean json;

  DoctorVerb(Console console) {
    this.console = console;
  }

  private Finding asCalled(Finding of) {
    return new Finding(
        of.severity(), of.kind(), of.where(), of.what(), ShellText.asCalled(console, of.mend()));
  }

  @Override
  public Integer call() {
    List<Finding> findings =
        Doctor.examine(Doctor.Subject.ofThisMachine()).stream().map(this::asCalled).toList();
    if (json) {
      console
          .out()
          .printJson(JsonText.write(findings.stream().map(Finding::document).toList()) + "\n");
    } else {
      findings.forEach(each -> console.out().print(each + "\n"));
      if (findings.isEmpty()) {
        console.out().print("doctor: nothing is missing\n");
      }
    }
    boolean ill = findings.stream().anyMatch(each -> each.severity() == Finding.Severity.ERROR);
    return ill ? ExitCode.VIOLATION : ExitCode.FINE;
  }
}
