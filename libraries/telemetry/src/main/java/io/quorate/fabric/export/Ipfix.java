package io.quorate.fabric.export;

/** Numbers of IPFIX (RFC 7011); {@link Element} has those of the fields. */
public final class Ipfix {
  public static final int UDP_PORT = 4739;

  static final int VERSION = 10;
  static final int TEMPLATE_SET = 2;
  static final int OPTIONS_TEMPLATE_SET = 3;
  static final int FIRST_DATA_SET = 256;
  static final int VARIABLE_LENGTH = 0xffff;
  static final int ENTERPRISE_BIT = 0x8000;

  /**
   * The enterprise whose elements describe a biflow's reverse direction (RFC 5103, section 6.1).
   */
  static final int REVERSE_ENTERPRISE = 29_305;

  /** The value of flowDirection for packets that were observed as they left. */
  static final int EGRESS = 1;

  /** Values of forwardingStatus (RFC 7270, section 4.12); the low six bits give the reason. */
  static final int DROPPED = 128;

  static final int DROPPED_BY_ACL = 130;

  private Ipfix() {}
}
