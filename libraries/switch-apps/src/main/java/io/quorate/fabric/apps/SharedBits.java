package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.Snapshot;
import io.quorate.fabric.switchapp.Table;
import java.util.Locale;

/**
 * Some bits of the one register that the shipped apps share. It leaves the other registers, and all
 * of {@code metadata}, to users' apps. Beside Paxos it is reg0, whose lowest bit is taken.
 */
enum SharedBits {
  /** The stage of a frame in the ARP app. */
  ARP_STAGE(1, 2),
  /** Which of its two meters a DHCP request passes next. */
  DHCP_METER(3, 2),
  /** 1 tells a router, after its lookup, that L2 has flooded the frame. */
  FLOODED(5, 1),
  /** One more than the id of the router into which DNAT lets a packet from the outside. */
  ADMITTED(16, 13);

  private final int shift;
  private final int mask;

  SharedBits(int shift, int bits) {
    this.shift = shift;
    this.mask = ((1 << bits) - 1) << shift;
  }

  /** The match for packets with this value. */
  String is(Table own, int value) {
    return own.register(Snapshot.SHARED_REGISTER) + "=" + bits(value);
  }

  /** The action that writes the value. */
  String set(Table own, int value) {
    return "set_field:" + bits(value) + "->" + own.register(Snapshot.SHARED_REGISTER);
  }

  private String bits(int value) {
    return String.format(Locale.ROOT, "0x%x/0x%x", value << shift, mask);
  }
}
