package io.quorate.control.apps;

import static io.quorate.control.apps.Matches.is;
import static io.quorate.fabric.flow.Field.CT_MARK;

import io.quorate.base.random.TextDigest;
import io.quorate.control.resource.ResourceType;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.fabric.switchapp.TypedTable;

/** A stage of logical networks. It has no settings, and drops what none of its entries takes. */
abstract class LogicalStage implements SwitchApp<SwitchApp.NoConfig> {

  abstract void fill(TypedTable own, SwitchView now);

  @Override
  public final void entries(Table own, SwitchView now, NoConfig config) {
    fill(new TypedTable(own), now);
  }

  @Override
  public final void addGotos(Table own, SwitchView now, NoConfig config) {}

  /** A {@code ct_mark} other than 0, by which the next user of a zone knows old connections. */
  static int markOf(String owner) {
    return (int) TextDigest.of(owner) | 1;
  }

  /**
   * One of so many meters. All that a project has shares one, so its floods leave the other meters
   * their rate. What belongs to no tenant is spread by its number.
   */
  static int meterOf(String project, int number, int meters) {
    boolean isTenant = !project.isEmpty() && !project.equals(ResourceType.DEFAULT_PROJECT);
    return Math.floorMod(isTenant ? TextDigest.of(project) : number, meters);
  }

  static Match hasMark(int mark) {
    return is(CT_MARK, mark);
  }
}
