package io.quorate.simulations.control;

import static io.quorate.simulations.control.RunScope.MS;
import static io.quorate.simulations.control.RunScope.SECOND;

import io.quorate.base.file.Units;
import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** After healing: waits until flows and statuses are right, and then tries every path. */
final class HealingCheck {
  /** Enough for a dead connection to be noticed, a lease to end, and DHCP to try again. */
  static final long PATIENCE_NS = 30 * SECOND;

  private static final long POLL_NS = 500 * MS;

  /** A first packet may be lost while a router asks for its next hop. */
  private static final int ATTEMPTS = 5;

  record Difference(Invariant invariant, String what) {}

  private final RunScope scope;
  private final Site site;
  private final CommitLog log;
  private final long deadlineNs;
  private int unansweredControllers;
  private boolean isOver;

  HealingCheck(Site site) {
    this.scope = site.scope();
    this.site = site;
    this.log = site.log();
    this.deadlineNs = scope.nowNs() + PATIENCE_NS;
    scope.simulator.after(POLL_NS, this::poll);
  }

  boolean isOver() {
    return isOver && unansweredControllers == 0;
  }

  private void poll() {
    Difference difference = difference().orElse(null);
    if (difference == null) {
      tryPaths();
    } else if (scope.nowNs() < deadlineNs) {
      // Computing all flows is costly, so the pauses double.
      long waitedNs = PATIENCE_NS - (deadlineNs - scope.nowNs());
      scope.simulator.after(Math.min(waitedNs, deadlineNs - scope.nowNs()), this::poll);
    } else {
      String late = Units.time(PATIENCE_NS);
      scope.violated(difference.invariant, "%s after healing, %s", late, difference.what);
    }
  }

  /** The cheap comparisons come first. */
  private Optional<Difference> difference() {
    return unsettled()
        .or(this::wrongInterfaces)
        .or(site.gateways()::difference)
        .or(this::wrongFlows)
        .or(this::waitingGuest);
  }

  private Optional<Difference> unsettled() {
    if (site.api().pending() > 0) {
      return differs(ControlInvariant.CONTROLLERS_RUN, "a request has no answer");
    }
    if (site.guests().areMoving()) {
      return differs(ControlInvariant.STATUS_TRUE, "a guest's move has not ended");
    }
    for (ControllerMachine controller : site.controllers()) {
      if (!controller.isReady()) {
        return differs(ControlInvariant.CONTROLLERS_RUN, "%s is not ready", controller);
      }
    }
    for (BridgeMachine bridge : site.bridges()) {
      StoredObject owner = log.find("owners", bridge.name).orElse(null);
      if (owner == null || !owner.flag("synced") || !bridge.isDrivenBy(owner.text("controller"))) {
        return differs(ControlInvariant.FLOWS_MATCH, "no controller drives %s", bridge);
      }
      if (log.find("switches", bridge.name).orElseThrow().flag("lost")) {
        return differs(ControlInvariant.STATUS_TRUE, "%s still counts as lost", bridge);
      }
    }
    return Optional.empty();
  }

  private Optional<Difference> wrongInterfaces() {
    List<InterfaceRecord> actual =
        site.bridges().stream().flatMap(each -> each.datapath.interfaces().stream()).toList();
    List<InterfaceRecord> stored =
        log.all("interfaces").stream()
            .map(each -> RecordSet.parse(InterfaceRecord.class, JsonText.write(each.fields())))
            .toList();
    Invariant status = ControlInvariant.STATUS_TRUE;
    return missing(actual, stored)
        .flatMap(each -> differs(status, "the store lacks %s", each))
        .or(() ->
            missing(stored, actual).flatMap(each -> differs(status, "no switch has %s", each)));
  }

  private Optional<Difference> wrongFlows() {
    ImpliedFlows implied = new ImpliedFlows(log.contents(log.size()));
    for (BridgeMachine bridge : site.bridges()) {
      List<Object> wanted = items(implied.of(bridge.name));
      List<Object> installed = items(Entries.of(bridge.datapath.pipeline));
      Invariant flows = ControlInvariant.FLOWS_MATCH;
      Optional<Difference> difference =
          missing(wanted, installed)
              .flatMap(each -> differs(flows, "%s lacks %s", bridge, each))
              .or(() ->
                  missing(installed, wanted)
                      .flatMap(each -> differs(flows, "%s still has %s", bridge, each)));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  /** Without the flows that time out, which the switch has learned. */
  private static List<Object> items(Entries entries) {
    List<Object> items = new ArrayList<>(entries.groups());
    items.addAll(entries.meters());
    entries.flows().stream()
        .filter(flow -> flow.idleTimeoutS() == 0 && flow.hardTimeoutS() == 0)
        .forEach(items::add);
    return items;
  }

  private static <T> Optional<T> missing(List<T> all, List<T> from) {
    Set<T> present = new LinkedHashSet<>(from);
    return all.stream().filter(each -> !present.contains(each)).findFirst();
  }

  /** Each port that a working interface asks for must have a guest that runs. */
  private Optional<Difference> waitingGuest() {
    List<Guest> working = working();
    for (Guest guest : site.guests().all()) {
      if (guest.isUp()
          && log.find("ports", guest.portId).isPresent()
          && working.stream().noneMatch(g -> g.portId.equals(guest.portId) && g.isRunning())) {
        return differs(ControlInvariant.STATUS_TRUE, "the port of %s is not active", guest);
      }
    }
    return working.stream()
        .filter(guest -> !guest.hasAddress() && isEnabled(guest))
        .findFirst()
        .flatMap(guest -> differs(ControlInvariant.REACHABILITY, "%s has no DHCP lease", guest));
  }

  private List<Guest> working() {
    return site.guests().bound().stream().filter(Guest::isUp).toList();
  }

  private boolean isEnabled(Guest guest) {
    return log.find("ports", guest.portId).orElseThrow().flag("admin_state_up");
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency.
  static Optional<Difference> differs(Invariant invariant, String format, Object... arguments) {
    return Optional.of(new Difference(invariant, format.formatted(arguments)));
  }

  private void tryPaths() {
    List<Guest> guests = working().stream().filter(Guest::hasAddress).toList();
    guests.forEach(Guest::forgetNeighbours);
    site.physical().age();
    TenantEndpoint outside = site.physical().outside;
    attempt(new ReachabilityTrial(scope, log, site.traffic(), guests, outside), ATTEMPTS);
  }

  private void attempt(ReachabilityTrial trial, int left) {
    trial.attempt();
    scope.simulator.after(
        POLL_NS,
        () -> {
          if (left > 1 && trial.isAnyUnanswered()) {
            attempt(trial, left - 1);
          } else {
            trial.check();
            finish();
          }
        });
  }

  private void finish() {
    isOver = true;
    for (BridgeMachine bridge : site.bridges()) {
      scope.count(Figure.FLOWS_COMPARED, items(Entries.of(bridge.datapath.pipeline)).size());
    }
    for (ControllerMachine controller : site.controllers()) {
      unansweredControllers++;
      controller.request("GET", "/v2.0/ports", "", answer -> checkPorts(controller, answer));
    }
  }

  private void checkPorts(ControllerMachine controller, ApiCalls.Answer answer) {
    unansweredControllers--;
    List<StoredObject> shown = answer.body().objects("ports");
    if (!answer.isDone() || shown.size() != log.all("ports").size()) {
      scope.violated(
          ControlInvariant.CHANGES_KEPT,
          "after healing, %s lists %s ports with status %s, but the store has %s",
          controller,
          shown.size(),
          answer.status(),
          log.all("ports").size());
    }
    for (StoredObject port : shown) {
      boolean works = working().stream().anyMatch(guest -> port.is("id", guest.portId));
      String status = works && port.flag("admin_state_up") ? "ACTIVE" : "DOWN";
      if (port.is("device_owner", "") && !port.is("status", status)) {
        scope.violated(
            ControlInvariant.STATUS_TRUE,
            "after healing, %s shows %s as %s instead of %s",
            controller,
            port,
            port.text("status"),
            status);
      }
    }
  }
}
