package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.TopologyException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Our share of an existing switch: two unused tables, marked cookies and marked group ids. */
public final class AttachedTables {

  /** First table that is ours, but for the entries of table 0. */
  public static final int FIRST_TABLE = 241;

  public static final int LAST_TABLE = 242;

  /** Upper half of the cookies of all our entries, and of the ids of our groups: "QU". */
  public static final long MARK = 0x5155;

  public static final int COOKIE_SHIFT = 48;

  public static final int GROUP_SHIFT = 16;

  private static final Pattern GROUP = Pattern.compile("group_id=([0-9]+)");

  private final OvsCommands ovs;

  AttachedTables(OvsCommands ovs) {
    this.ovs = ovs;
  }

  void refuseTaken(String bridge) {
    String versions = ovs.vsctl("get", "bridge", bridge, "protocols").strip();
    if (!versions.equals("[]") && !versions.contains("OpenFlow13")) {
      throw new TopologyException(
          "%s allows only %s; run ovs-vsctl add bridge %s protocols OpenFlow13"
              .formatted(bridge, versions, bridge));
    }
    for (int table = FIRST_TABLE; table <= LAST_TABLE; table++) {
      if (ovs.ofctl("dump-flows", bridge, "table=" + table).contains("actions=")) {
        throw new TopologyException(
            "%s has flows in table %s, which Quorate needs; move them to another table"
                .formatted(bridge, table));
      }
    }
  }

  void clear(String bridge) {
    String cookie =
        String.format(
            Locale.ROOT, "cookie=0x%x/0x%x", MARK << COOKIE_SHIFT, 0xffffL << COOKIE_SHIFT);
    ovs.ofctl("del-flows", bridge, cookie);
    GROUP
        .matcher(ovs.ofctl("dump-groups", bridge))
        .results()
        .filter(each -> Long.parseLong(each.group(1)) >>> GROUP_SHIFT == MARK)
        .forEach(each -> ovs.ofctl("del-groups", bridge, each.group()));
  }
}
