package io.quorate.operations.doctor;

import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import java.util.List;

/** The tools that all checks share, and the list of their findings. */
record Checkup(SystemPrograms programs, Shell shell, List<Finding> findings) {

  boolean has(String program) {
    return programs.find(program).isPresent();
  }

  void error(String kind, String where, String what, String mend) {
    findings.add(new Finding(Finding.Severity.ERROR, kind, where, what, mend));
  }

  void warning(String kind, String where, String what, String mend) {
    findings.add(new Finding(Finding.Severity.WARNING, kind, where, what, mend));
  }

  void note(String kind, String where, String what) {
    findings.add(new Finding(Finding.Severity.NOTE, kind, where, what, ""));
  }
}
