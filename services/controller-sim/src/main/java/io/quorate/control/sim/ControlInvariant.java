package io.quorate.control.sim;

/** What a run of the controller checks. */
enum ControlInvariant {
  TENANTS_APART("no frame crosses between tenants"),
  ADDRESSES_UNIQUE("no address is held twice"),
  CHANGES_KEPT("the store agrees with the API's answers"),
  FLOWS_KEPT("a controller deletes no flow that is still wanted"),
  OWNERS_FENCED("only its latest owner changes a switch"),
  ONE_GATEWAY("a router never has two gateways"),
  GATEWAY_STAYS("losing a controller moves no gateway"),
  GATEWAY_MOVES("a gateway that is cut off moves within 5 s"),
  MOVE_ANNOUNCED("the outside learns where a gateway is"),
  CONTROLLERS_RUN("controllers keep running"),
  FLOWS_MATCH("the flows are what the store implies"),
  STATUS_TRUE("statuses are true"),
  REACHABILITY("guests reach what they should, and nothing else");

  final String text;

  ControlInvariant(String text) {
    this.text = text;
  }
}
