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

import io.quorate.control.core.Upkeep;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.List;
import java.util.Optional;

/**
 * Sends a frame into its physical network, or by VXLAN to one switch or to all that need it. It
 * guards the gateways, and so also keeps their records.
 */
final class UplinkStage extends LogicalStage implements Upkeep {
  /** Far above the ids that people give their own groups. */
  private static final long GUARD = 0xa990_0000L;

  @Override
  void fill(TypedTable own, SwitchView now) {
    own.add(300, ROUTED.is(1), FORGET_IN_PORT, ROUTED.set(0), own.resubmit());
    Needs.forEachNetwork(own, now, network -> add(own, now, network));
  }

  @Override
  public boolean concerns(String key, RecordSet records) {
    return GatewayMoves.concerns(key, records);
  }

  @Override
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  public void review(Edit edit, Upkeep.Means means) {
    Witnesses.review(edit, means);
    if (!edit.under(GatewayChoice.PREFIX).isEmpty()) {
      new GatewayMoves(edit).review(means);
    }
  }

  /**
   * A router's frames enter a physical network only while BFD hears one of the {@link Witnesses}.
   */
  private static void addGuard(TypedTable own, SwitchView now, TenantNetwork network) {
    now.shared(UplinkStage::watchedPorts, now.name())
        .ifPresent(ports -> {
          List<Group.Bucket> buckets =
              ports.stream().map(port -> new Group.Bucket(0, port, own.resubmit().list())).toList();
          own.add(
              310,
              all(ROUTED.is(1), network.is()),
              FORGET_IN_PORT,
              ROUTED.set(0),
              own.group(new Group(GUARD, Group.Type.FAST_FAILOVER, List.of(), buckets)));
        });
  }

  /** The numbers of the sessions' interfaces; empty for a switch without a guard. */
  private static Optional<List<Integer>> watchedPorts(FabricView now, String switchName) {
    RecordSet records = Stored.in(now);
    List<String> witnesses = TunnelWatch.of(records, switchName).witnesses();
    List<Integer> ports =
        witnesses.stream()
            .flatMap(witness -> Uplinks.addressOf(now, witness).stream())
            .map(address ->
                InterfaceRecord.key(switchName, TunnelWatch.portName(address.toString())))
            .flatMap(key -> Uplinks.usable(records, key).stream())
            .map(InterfaceRecord::ofport)
            .toList();
    return witnesses.isEmpty() ? Optional.empty() : Optional.of(ports);
  }

  private static void add(TypedTable own, SwitchView now, TenantNetwork network) {
    int port = Uplinks.of(now).portOf(network);
    if (port == 0) {
      return;
    }
    Actions output = output(port);
    if (network.isPhysical()) {
      own.piece(() -> addGuard(own, now, network));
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
