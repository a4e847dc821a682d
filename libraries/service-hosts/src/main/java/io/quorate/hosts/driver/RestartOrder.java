package io.quorate.hosts.driver;

/** An operator's command about restarting all servers from the data files of one server. */
public enum RestartOrder {
  /** Restart all servers now, each from a copy of the data files of one host's server. */
  NOW,

  /** As {@link #NOW}, but the operator accepts the files of a server that is not checked. */
  UNCHECKED,
  /**
   * Save the data files of one host's server now, and restart all servers from those files when the
   * fabric next starts.
   */
  AT_NEXT_START,
  /**
   * Restart all servers now, from the files that the operator has chosen at this member's keeper.
   * No server needs to work.
   */
  FROM_CHOSEN_FILES,

  /** Cancels the restart of the servers that is under way. */
  CANCEL,

  /**
   * Begins a restart that saves nothing, so that all servers come to rest at one step. It is
   * cancelled unless the order is repeated every few seconds.
   */
  PAUSE,

  /** Ends this member's pause, and leaves any other restart alone. */
  RESUME
}
