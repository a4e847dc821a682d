package io.quorate.fabric.switchprogram;

import io.quorate.fabric.packet.Ethernet;

/** The tag by which a detoured frame is known: 802.1Q, behind the two addresses. */
public final class VlanTag {

  private static final int TAG_AT = 12;
  private static final int TAG_BYTES = 4;
  private static final int TYPE_HIGH = 0x81;
  private static final int TYPE_LOW = 0x00;

  private VlanTag() {}

  public static int tag(byte[] frame) {
    boolean tagged =
        frame.length >= TAG_AT + TAG_BYTES + 2
            && (frame[TAG_AT] & 0xff) == TYPE_HIGH
            && (frame[TAG_AT + 1] & 0xff) == TYPE_LOW;
    return tagged ? (frame[TAG_AT + 2] & 0xf) << 8 | (frame[TAG_AT + 3] & 0xff) : -1;
  }

  public static byte[] untagged(byte[] frame) {
    return Ethernet.popTag(frame);
  }

  public static byte[] tagged(byte[] frame, int vlan) {
    return Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, vlan);
  }
}
