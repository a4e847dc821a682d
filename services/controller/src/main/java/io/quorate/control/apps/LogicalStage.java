package io.quorate.control.apps;

import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.random.TextDigest;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/** A stage of logical networks. It has no settings, and drops what none of its entries takes. */
abstract class LogicalStage implements SwitchApp<SwitchApp.NoConfig> {

  static final String MULTICAST = "01:00:00:00:00:00/01:00:00:00:00:00";
  static final String DHCP_REQUEST = "udp,tp_src=68,tp_dst=67";
  static final String DHCP_BROADCAST = DHCP_REQUEST + ",nw_dst=255.255.255.255";
  static final String DHCP_REPLY = "udp,tp_src=67,tp_dst=68";

  abstract void fill(Table own, SwitchView now);

  @Override
  public final void entries(Table own, SwitchView now, NoConfig config) {
    fill(own, now);
  }

  @Override
  public final void addGotos(Table own, SwitchView now, NoConfig config) {}

  /** The action that writes a header field. */
  static String write(Object value, String field) {
    return "set_field:" + value + "->" + field;
  }

  static String swap(String field, String other) {
    return "push:%1$s[],push:%2$s[],pop:%1$s[],pop:%2$s[]".formatted(field, other);
  }

  /** A copy goes through conntrack and comes back to this table. */
  static String track(Table own, Pass then, String... arguments) {
    return join(then.set(), "ct(" + join(arguments) + ",table=" + own.number() + ")");
  }

  /** A {@code ct_mark} other than 0, by which the next user of a zone knows old connections. */
  static int markOf(String owner) {
    return (int) TextDigest.of(owner) | 1;
  }

  static String hasMark(int mark) {
    return "ct_mark=0x" + Integer.toHexString(mark);
  }
}
