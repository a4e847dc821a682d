package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.PORT;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Writes.FORGET_IN_PORT;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;

/** Hands a frame to a local port. */
final class OutputStage extends LogicalStage {

  @Override
  void fill(TypedTable own, SwitchView now) {
    Actions output = Actions.of(new Action.OutputField(PORT.subfield()));
    own.add(200, ROUTED.is(1), FORGET_IN_PORT, output);
    own.add(100, ANY, output);
  }
}
