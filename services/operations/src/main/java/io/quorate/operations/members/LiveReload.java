package io.quorate.operations.members;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Routes;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.host.DhcpClients;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.launch.UserFlowCheck;
import io.quorate.ovs.switchprocess.CurrentSamplers;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Rewiring;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies a changed description to a running fabric. */
public final class LiveReload {
  /** Ends the line of a switch that still has its former entries. */
  public static final String UNREACHABLE = ": unreachable, is updated when it reconnects";

  private LiveReload() {}

  /**
   * Checks the new description, has the controller install it and then stores and builds it.
   * Restarts the controller if it has ended.
   *
   * @return one line for each switch, and for what was removed or added
   * @throws BadFile if the description is invalid or needs a rebuild; nothing was sent
   */
  public static List<String> apply(LiveFabric live, Fabric changed) {
    TopologyChange change = TopologyChange.between(live.fabric(), changed);
    requireSameServices(live.fabric(), changed);
    DhcpClients.requireProgram(changed);
    UserFlowCheck.requireSayable(changed);
    try (LiveFabric.RunLock _ = live.take()) {
      Rewiring rewiring = new Rewiring(live, change);
      List<String> lines = new ArrayList<>();
      if (ControllerProcess.isNeeded(changed)) {
        lines.addAll(reloadApps(live, change, rewiring));
      }
      LiveFabric reloaded = rewiring.apply();
      if (!change.isEmpty()) {
        new ControllerProcess(reloaded).awaitSynced();
        DhcpClients.start(reloaded, change.added().hosts());
      }
      change.removed().describe().forEach(each -> lines.add("removed " + each));
      change.added().describe().forEach(each -> lines.add("added " + each));
      if (changed.hasPaxos() && changed.sampling() != null) {
        lines.addAll(CurrentSamplers.await(reloaded));
      }
      return lines;
    }
  }

  private static List<String> reloadApps(
      LiveFabric live, TopologyChange change, Rewiring rewiring) {
    Fabric changed = change.after();
    Path candidate = RunFile.CANDIDATE.in(live.runDirectory());
    try {
      ControllerProcess controller = new ControllerProcess(live);
      controller.start();
      Wait.until(
          "the controller cannot reach the switches",
          () ->
              controller.status().stream()
                  .allMatch(each -> each.synced() || !each.error().isEmpty()));
      Privileges.requireReadableJars(live, changed);
      Files.writeString(candidate, FabricFile.write(changed));
      Files.setPosixFilePermissions(candidate, PosixFilePermissions.fromString("rw-r--r--"));
      try {
        Map<String, ? extends Number> changes = rewiring.withReusedPortsDown(controller::reload);

        return changed.switches().stream()
            .filter(each -> !change.added().switches().contains(each))
            .map(each -> line(each.name(), changes.get(each.name())))
            .toList();
      } finally {
        Files.delete(candidate);
      }
    } catch (IOException e) {
      throw new OperationFailure("cannot write " + candidate + ": " + e.getMessage(), e);
    }
  }

  private static String line(String name, @Nullable Number changes) {
    if (changes == null) {
      return name + UNREACHABLE;
    }
    long count = changes.longValue();
    return name + ": " + (count == 0 ? "unchanged" : count + (count == 1 ? " change" : " changes"));
  }

  private static void requireSameServices(Fabric running, Fabric changed) {
    if (running.hasPaxos() || running.sampling() != null) {
      // Switch processes and collectors know nodes and links by their places in the file.
      require(running.hosts().equals(changed.hosts()), changed, "hosts");
      require(running.switches().equals(changed.switches()), changed, "switches");
      require(running.links().equals(changed.links()), changed, "links");
    }
    require(running.services().equals(changed.services()), changed, "services");
    require(
        (running.sampling() == null) == (changed.sampling() == null),
        changed,
        "collector sets for sampling");
    if (running.hasPaxos()) {
      require(
          paxosEntries(running).equals(paxosEntries(changed)), changed, "Paxos tables or flows");
      require(
          changed.sampling() == null
              || new FlowBook(running)
                  .otherAppTables()
                  .equals(new FlowBook(changed).otherAppTables()),
          changed,
          "sampled tables");
      if (changed.sampling() == null
          && (!ControllerProcess.isNeeded(running) || !ControllerProcess.isNeeded(changed))) {
        throw BadFile.whole(
            changed.name(),
            "has no apps to reload besides the tables of Paxos",
            "use live down and live up");
      }
    }
  }

  private static List<FlowBook.Entries> paxosEntries(Fabric fabric) {
    FlowBook book = new FlowBook(fabric).withoutOtherApps();
    List<Integer> leaders = Collections.nCopies(fabric.services().size(), 1);
    Routes routes = new Routes(fabric, _ -> true);
    return fabric.switches().stream().map(each -> book.all(each, leaders, routes)).toList();
  }

  private static void require(boolean same, Fabric changed, String what) {
    if (!same) {
      throw BadFile.whole(
          changed.name(),
          "its " + what + " differ from those of the running fabric",
          "use live down and live up");
    }
  }
}
