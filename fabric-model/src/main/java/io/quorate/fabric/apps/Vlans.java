package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.FabricView;
import java.util.List;

/** Flow text for VLANs, where VLAN 0 stands for a network without them. */
final class Vlans {

  static final int ID_MAX = 4094;
  static final String UNTAGGED = "vlan_tci=0x0000/0x1fff";
  static final String TAGGED = "vlan_tci=0x1000/0x1000";

  /** OFPVID_PRESENT of OpenFlow 1.3. */
  private static final int PRESENT = 0x1000;

  private Vlans() {}

  static String match(int vlan) {
    return vlan == 0 ? UNTAGGED : "dl_vlan=" + vlan;
  }

  /** The action that changes the VLAN of a tagged frame. */
  static String set(int vlan) {
    return vlan == 0 ? "" : "set_field:" + (PRESENT | vlan) + "->vlan_vid";
  }

  /** Refuses a setting whose VLAN no port carries. */
  static void require(FabricView now, int vlan, String what) {
    List<Integer> vlans = now.vlans();
    if (!vlans.contains(vlan)) {
      String wrong =
          vlan == 0 ? " has no \"vlan\"" : " is in VLAN " + vlan + ", which no port carries";
      String fix =
          vlans.contains(0) ? "remove \"vlan\", or configure a VLAN app" : "write one of " + vlans;
      throw new IllegalArgumentException(what + wrong + "; " + fix);
    }
  }
}
