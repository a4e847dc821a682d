package io.quorate.control.ovs;

import io.quorate.openflow.ovsdb.Ovsdb;
import io.quorate.openflow.ovsdb.OvsdbInterface;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reopens a device that was deleted and created again under its name. The userspace datapath calls
 * such a port up, but reads from the old device.
 *
 * <p>Each interface's external ids note the index of the device that was opened. When the index
 * differs, the interface gets a type that does not exist, which closes it, and then its own again.
 * Each step follows from the database alone, so any controller can take it, also after a crash.
 */
final class DeviceRepair {

  private static final String OPENED = "quorate-ifindex";
  private static final String CLOSED = "quorate-reopening";

  private DeviceRepair() {}

  /** Why an interface carries no frames, although the switch reports no error; or empty. */
  static String problem(SwitchIdentity identity, OvsdbInterface listed) {
    String opened = listed.externalIds().get(OPENED);
    return isDevice(identity, listed) && opened != null && !opened.equals(index(listed))
        ? "its device was deleted"
        : "";
  }

  /** Takes the next step, if one is due. If it fails, the interface keeps its problem. */
  static void advance(SwitchIdentity identity, OvsdbInterface listed, Ovsdb database) {
    Map<String, String> ids = new TreeMap<>(listed.externalIds());
    if (listed.type().equals(CLOSED) && listed.ofport().orElse(0) < 0) {
      ids.remove(OPENED);
      var _ = database.changeInterface(listed, "", ids);
    } else if (isDevice(identity, listed)
        && listed.ifindex() > 0
        && listed.ofport().orElse(0) > 0) {
      String opened = ids.putIfAbsent(OPENED, index(listed));
      if (!index(listed).equals(opened)) {
        var _ = database.changeInterface(listed, opened == null ? listed.type() : CLOSED, ids);
      }
    }
  }

  private static boolean isDevice(SwitchIdentity identity, OvsdbInterface listed) {
    return identity.userspace()
        && listed.bridge().equals(identity.bridge())
        && (listed.type().isEmpty() || listed.type().equals("system"));
  }

  private static String index(OvsdbInterface listed) {
    return Long.toString(listed.ifindex());
  }
}
