package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.PORT;
import static io.quorate.control.apps.Bits.ROUTED;

import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/** Hands a frame to a local port. */
final class OutputStage extends LogicalStage {

  /** OpenFlow sends no frame out of the port that it came in by, but a router must. */
  static final String FORGET_IN_PORT = "load:0->in_port[]";

  @Override
  void fill(Table own, SwitchView now) {
    own.add(200, ROUTED.is(1), FORGET_IN_PORT, "output:" + PORT);
    own.add(100, "", "output:" + PORT);
  }
}
