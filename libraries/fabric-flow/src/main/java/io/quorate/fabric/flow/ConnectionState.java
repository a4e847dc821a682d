package io.quorate.fabric.flow;

/** The bits of {@code ct_state} (ovs-fields(7), "Connection Tracking Fields"). */
final class ConnectionState {
  static final int NEW = 0x01;
  static final int ESTABLISHED = 0x02;
  static final int RELATED = 0x04;
  static final int REPLY = 0x08;
  static final int INVALID = 0x10;
  static final int TRACKED = 0x20;
  static final int SOURCE_TRANSLATED = 0x40;
  static final int DESTINATION_TRANSLATED = 0x80;

  /** Of a frame that has one of these, the connection is known. */
  static final int KNOWN =
      NEW | ESTABLISHED | RELATED | REPLY | SOURCE_TRANSLATED | DESTINATION_TRANSLATED;

  static final FlagText TEXT =
      new FlagText("ct_state", 32, "new", "est", "rel", "rpl", "inv", "trk", "snat", "dnat");

  private ConnectionState() {}
}
