package io.quorate.fabric.hosts.driver;

/** An operator's command about restarting all servers from the data files of one server. */
public enum RestartOrder {
  /** All servers start anew from the files of one host. */
  NOW,
  /** The members store one host's files now. New servers use them at the fabric's next start. */
  AT_NEXT_START,
  /** Cancels the restart of the servers that is under way. */
  CANCEL
}
