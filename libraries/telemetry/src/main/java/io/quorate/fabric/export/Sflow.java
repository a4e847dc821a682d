package io.quorate.fabric.export;

/** Numbers of sFlow version 5 (sflow.org/sflow_version_5.txt and sflow_drops.txt). */
public final class Sflow {
  public static final int UDP_PORT = 6343;

  /** The interface of a frame that starts or ends in the switch itself. */
  public static final int INTERNAL = 0x3fff_ffff;

  public static final int UNKNOWN_INTERFACE = 0;

  static final int VERSION = 5;
  static final int ADDRESS_IPV4 = 1;
  static final int ADDRESS_IPV6 = 2;

  static final int FLOW_SAMPLE = 1;
  static final int COUNTER_SAMPLE = 2;
  static final int EXPANDED_FLOW_SAMPLE = 3;
  static final int EXPANDED_COUNTER_SAMPLE = 4;
  static final int DISCARD_SAMPLE = 5;

  static final int RAW_HEADER = 1;
  static final int SAMPLED_ETHERNET = 2;
  static final int SAMPLED_IPV4 = 3;
  static final int SAMPLED_IPV6 = 4;
  static final int EXTENDED_SWITCH = 1001;
  static final int EXTENDED_ACL = 1037;

  static final int HEADER_ETHERNET = 1;
  static final int HEADER_IPV4 = 11;
  static final int HEADER_IPV6 = 12;
  static final int HEADER_MPLS = 13;
  static final int FCS_BYTES = 4;

  /** The two highest bits of an output interface give its format. */
  static final int FORMAT_SHIFT = 30;

  static final int FORMAT_DISCARDED = 1;
  private static final int FORMAT_MULTIPLE = 2;

  private Sflow() {}

  /** The output interface of a dropped frame. */
  public static int discarded(Discard reason) {
    return FORMAT_DISCARDED << FORMAT_SHIFT | reason.code;
  }

  /** The output interface of a frame that left by several ports. */
  public static int multiple(int ports) {
    return FORMAT_MULTIPLE << FORMAT_SHIFT | ports;
  }

  /** The data source of class entPhysicalEntry with this index; that of a port is its number. */
  public static int entity(int index) {
    return 2 << 24 | index;
  }
}
