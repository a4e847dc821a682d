package io.quorate.operations.doctor;

import io.quorate.ovs.mininet.AttachedRoot;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningFabric;
import io.quorate.ovs.topology.RunningProcess;
import java.nio.file.Path;
import java.util.List;

/** Finds leftovers of killed runs, and live fabrics with a dead process. */
record RunCheck(Path root, List<RunningFabric> runs, Checkup checkup) {

  void run() {
    for (RunningFabric each : runs) {
      if (!each.busy()) {
        examine(each);
      }
    }
    for (String name : AttachedRoot.abandoned(root)) {
      checkup.warning(
          "leftover",
          name,
          "its quorate attach process was killed, and its replicas may still be running",
          "quorate attach --clean --name " + name);
    }
    for (RunningFabric.Orphan each : RunningFabric.orphans(checkup.shell())) {
      boolean known = !each.owner().isEmpty();
      if (known && (isBusy(each.owner()) || RunningFabric.isClosed(Path.of(each.owner())))) {
        continue;
      }
      checkup.warning(
          "leftover",
          "network namespace " + each.namespace(),
          known ? "it was left by " + each.owner() : "no known run uses it",
          known ? down(Path.of(each.owner())) : "ip netns del " + each.namespace());
    }
  }

  private boolean isBusy(String owner) {
    return runs.stream().anyMatch(each -> each.busy() && each.directory().toString().equals(owner));
  }

  private void examine(RunningFabric run) {
    String where = run.directory().toString();
    if (!run.ready()) {
      checkup.warning(
          "leftover",
          where,
          "the process that was building this fabric was killed before it finished",
          down(run.directory()));
      return;
    }
    for (RunningProcess each : run.ended()) {
      checkup.error(
          "process-ended",
          where,
          "its " + each.name() + " (process " + each.pid() + ") has exited",
          "see its log in " + RunFile.LOGS.in(run.directory()) + "; " + down(run.directory()));
    }
  }

  private static String down(Path directory) {
    Path root = directory.getParent();
    String variable =
        root == null || root.equals(Path.of("/run/quorate")) ? "" : "QUORATE_RUN=" + root + " ";
    return variable + "quorate live down " + directory.getFileName();
  }
}
