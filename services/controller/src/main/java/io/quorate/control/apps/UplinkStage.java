package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Matches.TAG_PRESENT;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Writes.FORGET_IN_PORT;
import static io.quorate.control.apps.Writes.output;
import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.TUN_DST;
import static io.quorate.fabric.flow.Field.TUN_ID;
import static io.quorate.fabric.flow.Field.VLAN_VID;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.List;

/** Sends a frame into its physical network, or by VXLAN to one switch or to all that need it. */
final class UplinkStage extends LogicalStage {

  @Override
  void fill(TypedTable own, SwitchView now) {
    own.add(300, ROUTED.is(1), FORGET_IN_PORT, ROUTED.set(0), own.resubmit());
    Needs.forEachNetwork(own, now, network -> add(own, now, network));
  }

  private static void add(TypedTable own, SwitchView now, TenantNetwork network) {
    int port = Uplinks.of(now).portOf(network);
    if (port == 0) {
      return;
    }
    Actions output = output(port);
    if (network.isPhysical()) {
      Actions tag =
          new Actions(
              List.of(
                  new Action.PushVlan(Ethernet.TYPE_VLAN),
                  new Action.SetField(
                      VLAN_VID, TAG_PRESENT | network.tag(), TAG_PRESENT | VLAN_VID.ones())));
      own.add(
          100,
          network.is(),
          network.kind() == TenantNetwork.Kind.VLAN ? tag : Actions.NONE,
          output);
      return;
    }
    Actions vni = write(TUN_ID, network.tag());
    own.add(100, network.is(), vni, output);
    List<Actions> copies =
        Needs.switchesOf(now, network.id()).stream()
            .filter(name -> !name.equals(now.name()))
            .flatMap(name -> Uplinks.addressOf(now, name).stream())
            .distinct()
            .map(peer -> Actions.all(write(TUN_DST, peer), output))
            .toList();
    own.add(200, all(network.is(), Pass.FLOOD.is()), vni, Actions.all(copies));
  }
}
