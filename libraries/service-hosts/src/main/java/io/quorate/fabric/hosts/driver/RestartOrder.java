package io.quorate.fabric.hosts.driver;

/** What an operator wants of the servers of a service whose data is in the servers' files. */
public enum RestartOrder {
  /** All servers start anew from the files of one host. */
  NOW,
  /** The members store one host's files now. New servers use them at the fabric's next start. */
  AT_NEXT_START,
  /** A restart that is under way is given up. */
  CANCEL
}
