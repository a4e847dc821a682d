package io.quorate.ovs.controller;

import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.ovs.openflow.Change;
import io.quorate.ovs.openflow.FlowSync;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.OpenFlowVersion;
import io.quorate.ovs.openflow.Scope;
import io.quorate.ovs.openflow.SwitchAction;
import io.quorate.ovs.openflow.SwitchFlow;
import io.quorate.ovs.openflow.SwitchTables;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates between the controller's entries and OpenFlow changes. */
final class UpdateTranslator {
  /** Stands for actions that the controller cannot read. */
  private static final List<SwitchAction> UNREADABLE =
      SwitchAction.of(List.of(new Action.Output(Ports.NORMAL)));

  private UpdateTranslator() {}

  /** The flows ask for flow-removed messages, so that the controller notices a wipe at once. */
  static SwitchTables tables(Entries entries) {
    SwitchTables plain = SwitchTables.of(entries);
    return new SwitchTables(
        plain.groups(),
        plain.meters(),
        plain.flows().stream().map(SwitchFlow::reportingRemoval).toList());
  }

  /** Reads groups and meters only if the update has some: OpenFlow tells adding from modifying. */
  static List<Change> of(Update update, OpenFlowSwitch connection) {
    SwitchTables add = tables(update.add());
    SwitchTables remove = SwitchTables.of(update.remove());
    SwitchTables have =
        new SwitchTables(
            add.groups().isEmpty() && remove.groups().isEmpty()
                ? List.of()
                : connection.readGroups(),
            add.meters().isEmpty() && remove.meters().isEmpty()
                ? List.of()
                : connection.readMeters(),
            remove.flows());
    Scope removed =
        new Scope(
            _ -> true,
            id -> remove.groups().stream().anyMatch(each -> each.id() == id),
            id -> remove.meters().stream().anyMatch(each -> each.id() == id));
    return FlowSync.diff(have, add, removed, OpenFlowVersion.V13);
  }

  /** The flows whose match the controller can read. Of their actions it needs only the drops. */
  static Entries entries(SwitchTables installed) {
    return new Entries(
        List.of(),
        installed.flows().stream()
            .flatMap(each -> each.flow().or(() -> each.doing(UNREADABLE).flow()).stream())
            .toList());
  }

  /**
   * What an audit may delete.
   *
   * @param verdict the controller's answer to {@link #entries}
   * @param withheld the entries that must stay for the time being
   * @param shared whether the switch also holds the entries of Paxos
   */
  static Scope scope(Update verdict, Set<Flow.Key> withheld, boolean shared) {
    Set<SwitchFlow.Key> unwanted =
        verdict.remove().flows().stream()
            .filter(each -> !withheld.contains(each.key()))
            .map(each -> SwitchFlow.of(each).key())
            .collect(Collectors.toSet());
    return new Scope(
        flow -> unwanted.contains(flow.key()) || verdict.staleCookies().contains(flow.cookie()),
        _ -> !shared,
        id -> !shared || OpenFlowController.APPS.meters().test(id));
  }
}
