package io.quorate.control.apps;

import static io.quorate.control.apps.Matches.is;
import static io.quorate.fabric.flow.Field.CT_MARK;

import io.quorate.fabric.flow.Match;
import io.quorate.fabric.random.TextDigest;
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

  static Match hasMark(int mark) {
    return is(CT_MARK, mark);
  }
}
