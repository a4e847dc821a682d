package io.quorate.fabric.hosts.supervision;

/** The events that move a service host from one stage to another, such as a server's start. */
enum Transition {
  /** A new server has started on the host, and has not read any request yet. */
  NEW_SERVER(Phase.EMPTY),
  LOAD(Phase.LOADING),
  LOAD_FAILS(Phase.WRONG),
  /** The switch begins to send the log to a new server, which is empty or has loaded a state. */
  FEED(Phase.FED),
  /** The host's server has ended or must be replaced, so the host now needs a new server. */
  DISCARD(Phase.WRONG),
  KEEP_OUT(Phase.KEPT),
  /**
   * The operator puts an excluded host back into service, without a restart or check of its server.
   */
  TRUST(Phase.FED);

  final Phase to;

  Transition(Phase to) {
    this.to = to;
  }

  boolean mayLeave(Phase from) {
    return switch (this) {
      case NEW_SERVER -> from == Phase.WRONG || from == Phase.EMPTY;
      case LOAD -> from == Phase.EMPTY;
      case LOAD_FAILS -> from == Phase.LOADING;
      case FEED -> from == Phase.EMPTY || from == Phase.LOADING;
      case DISCARD -> from != Phase.LOADING;
      case KEEP_OUT -> from == Phase.FED || from == Phase.WRONG;
      case TRUST -> from == Phase.KEPT;
    };
  }
}
