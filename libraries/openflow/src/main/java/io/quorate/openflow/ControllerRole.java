package io.quorate.openflow;

/** What a connection may do to a switch (OpenFlow 1.3.5, 6.3.5). */
public enum ControllerRole {
  /** Full access, beside others. Every new connection has this role. */
  EQUAL,

  /** Full access. The switch makes any other master a slave. */
  MASTER,

  /** May only read, and receives no events but those of ports. */
  SLAVE
}
