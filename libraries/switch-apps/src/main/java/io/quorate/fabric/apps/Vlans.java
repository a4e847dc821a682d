package io.quorate.fabric.apps;

import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.FabricView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Flow text for VLANs, where VLAN 0 stands for a network without them. */
final class Vlans {

  static final int ID_MAX = 4094;
  static final String UNTAGGED = "vlan_tci=0x0000/0x1fff";
  static final String TAGGED = "vlan_tci=0x1000/0x1000";

  /** IEEE 802.1Q 9.6: the tag holds a priority, and the frame is in its port's untagged VLAN. */
  static final String PRIORITY_TAGGED = "vlan_tci=0x1000/0x1fff";

  /** OFPVID_PRESENT of OpenFlow 1.3. */
  private static final int PRESENT = 0x1000;

  private Vlans() {}

  static String match(int vlan) {
    return vlan == 0 ? UNTAGGED : "dl_vlan=" + vlan;
  }

  /** Few matches that together cover these VLANs, which are ascending. */
  static List<String> matches(List<Integer> vlans) {
    List<String> matches = new ArrayList<>();
    for (int at = 0, size; at < vlans.size(); at += size) {
      int first = vlans.get(at);
      size = Integer.lowestOneBit(first);
      while (at + size > vlans.size() || vlans.get(at + size - 1) != first + size - 1) {
        size /= 2;
      }
      matches.add(
          size == 1
              ? match(first)
              : String.format(
                  Locale.ROOT, "vlan_tci=0x%x/0x%x", PRESENT | first, 2 * PRESENT - size));
    }
    return matches;
  }

  /** True if the pipeline has a VLAN app, but its gotos do not lead to this table. */
  static boolean bypasses(FabricView now, int table) {
    List<App> vlanApps = Gotos.appsCalled(now, "VLAN");
    return !vlanApps.isEmpty()
        && vlanApps.stream()
            .flatMap(app -> Gotos.after(now, app.table()).stream())
            .noneMatch(app -> app.table() == table);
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
