package io.quorate.simulations.control;

import io.quorate.fabric.breach.Invariant;

/** What a run of the controller checks. */
final class ControlInvariant {
  static final Invariant TENANTS_APART = Invariant.named("no frame crosses between tenants");
  static final Invariant ADDRESSES_UNIQUE = Invariant.named("no address is held twice");
  static final Invariant CHANGES_KEPT = Invariant.named("the store agrees with the API's answers");
  static final Invariant FLOWS_KEPT =
      Invariant.named("a controller deletes no flow that is still wanted");
  static final Invariant OWNERS_FENCED = Invariant.named("only its latest owner changes a switch");
  static final Invariant ONE_GATEWAY = Invariant.named("a router never has two gateways");
  static final Invariant GATEWAY_STAYS = Invariant.named("losing a controller moves no gateway");
  static final Invariant GATEWAY_MOVES =
      Invariant.named("a gateway that is cut off moves within 5 s");
  static final Invariant MOVE_ANNOUNCED = Invariant.named("the outside learns where a gateway is");
  static final Invariant CONTROLLERS_RUN = Invariant.named("controllers keep running");
  static final Invariant FLOWS_MATCH = Invariant.named("the flows are what the store implies");
  static final Invariant STATUS_TRUE = Invariant.named("statuses are true");
  static final Invariant REACHABILITY =
      Invariant.named("guests reach what they should, and nothing else");

  private ControlInvariant() {}
}
