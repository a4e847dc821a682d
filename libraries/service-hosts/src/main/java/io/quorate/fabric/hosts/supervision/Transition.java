package io.quorate.fabric.hosts.supervision;

/** All the ways in which a host changes its {@link Phase}. */
enum Transition {
  /** A new server has started, and has read nothing. */
  NEW_SERVER(Phase.EMPTY),
  LOAD(Phase.LOADING),
  LOAD_FAILS(Phase.WRONG),
  /** The switch begins to send the log to a new server, which is empty or has loaded a state. */
  FEED(Phase.FED),
  /** The server has ended, or must be replaced. */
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
