package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.NETWORK;
import static io.quorate.control.apps.Bits.REMOTE;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.control.inventory.SwitchRecord;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.Optional;

/** Finds a frame's network by its port, its VLAN or its VNI. */
final class IngressStage extends LogicalStage {

  private static final String UNTAGGED = "vlan_tci=0/0x1000";

  @Override
  void fill(Table own, SwitchView now) {
    own.add(300, "dl_src=" + MULTICAST, "drop");
    LocalPort.forEach(
        own,
        now,
        port ->
            own.add(
                200,
                join("in_port=" + port.ofport(), UNTAGGED),
                NETWORK.set(port.network().number()),
                port.select(),
                own.next()));
    own.forEachStored(
        SwitchRecord.PREFIX,
        (key, _) -> admitPeer(own, now, key.substring(SwitchRecord.PREFIX.length())));
    Needs.forEachNetwork(own, now, network -> admit(own, network, Uplinks.of(now).portOf(network)));
  }

  /** Anybody in the underlay can send VXLAN packets; only those of joined switches count. */
  private static void admitPeer(Table own, SwitchView now, String peer) {
    int tunnel = Uplinks.of(now).tunnel();
    Optional<Ip> address = Uplinks.addressOf(now, peer);
    if (tunnel > 0 && address.isPresent() && !peer.equals(now.name())) {
      own.add(
          100,
          join(Pass.FIRST.is(), "in_port=" + tunnel, "tun_src=" + address.get(), UNTAGGED),
          Pass.FROM_PEER.in(own));
    }
  }

  private static void admit(Table own, TenantNetwork network, int uplink) {
    if (uplink == 0) {
      return;
    }
    String enter =
        join(NETWORK.set(network.number()), REMOTE.set(1), own.goTo(LogicalPipeline.ARP));
    String port = "in_port=" + uplink;
    switch (network.kind()) {
      case VXLAN ->
          own.add(
              100, join(Pass.FROM_PEER.is(), "tun_id=" + network.tag()), Pass.FIRST.set(), enter);
      case VLAN -> own.add(100, join(port, "dl_vlan=" + network.tag()), "pop_vlan", enter);
      case FLAT -> own.add(100, join(port, UNTAGGED), enter);
      case LOCAL -> throw new AssertionError("a local network has no uplink");
    }
  }
}
