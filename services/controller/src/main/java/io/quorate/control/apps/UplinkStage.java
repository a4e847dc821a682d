package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.StringJoiner;

/** Sends a frame into its physical network, or by VXLAN to one switch or to all that need it. */
final class UplinkStage extends LogicalStage {

  @Override
  void fill(Table own, SwitchView now) {
    own.add(300, ROUTED.is(1), OutputStage.FORGET_IN_PORT, ROUTED.set(0), own.resubmit());
    Needs.forEachNetwork(own, now, network -> add(own, now, network));
  }

  private static void add(Table own, SwitchView now, TenantNetwork network) {
    int port = Uplinks.of(now).portOf(network);
    if (port == 0) {
      return;
    }
    String output = "output:" + port;
    if (network.isPhysical()) {
      String tag = "push_vlan:0x8100," + write(0x1000 | network.tag(), "vlan_vid");
      own.add(100, network.is(), network.kind() == TenantNetwork.Kind.VLAN ? tag : "", output);
      return;
    }
    String vni = write(network.tag(), "tun_id");
    own.add(100, network.is(), vni, output);
    StringJoiner copies = new StringJoiner(",");
    Needs.switchesOf(now, network.id()).stream()
        .filter(name -> !name.equals(now.name()))
        .flatMap(name -> Uplinks.addressOf(now, name).stream())
        .distinct()
        .forEach(peer -> copies.add(write(peer, "tun_dst")).add(output));
    own.add(200, join(network.is(), Pass.FLOOD.is()), vni, copies.toString());
  }
}
