package io.quorate.openflow;

import io.quorate.fabric.plan.FlowBook;
import java.util.List;

/** The entries of a switch, in any order. Of two flows with the same key the later one counts. */
public record SwitchTables(
    List<SwitchGroup> groups, List<SwitchMeter> meters, List<SwitchFlow> flows) {

  public static final SwitchTables EMPTY = new SwitchTables(List.of(), List.of(), List.of());

  /** Entries that run no programs, or have been turned into {@link Detours}. */
  public static SwitchTables of(FlowBook.Entries entries) {
    return new SwitchTables(
        entries.groups().stream().map(SwitchGroup::of).toList(),
        entries.meters().stream().map(SwitchMeter::of).toList(),
        entries.flows().stream().map(SwitchFlow::of).toList());
  }

  public SwitchTables {
    groups = List.copyOf(groups);
    meters = List.copyOf(meters);
    flows = List.copyOf(flows);
  }

  /** Throws {@link InexpressibleException} if the version cannot encode these tables. */
  public void requireSayable(OpenFlowVersion version) {
    for (Change change : FlowSync.diff(EMPTY, this, Scope.everything(), version)) {
      var _ = Bundle.encodable(change, version);
    }
  }
}
