package io.quorate.bench.pipeline;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/** An app with three entries for each logical port in its store. A packet adds its sender. */
final class StoredPorts implements SwitchApp<StoredPorts.Config> {

  /** Without pieces, the app reads its whole store. */
  record Config(boolean pieces) {}

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    if (config.pieces()) {
      own.forEachStored("", (mac, ip) -> add(own, mac, ip));
    } else {
      now.store().forEach((mac, ip) -> add(own, mac, ip));
    }
  }

  private static void add(Table own, String mac, String ip) {
    own.add(300, "ip,dl_src=" + mac + ",nw_src=" + ip, "output:1");
    own.add(200, "dl_src=" + mac, "drop");
    own.add(100, "ip,nw_dst=" + ip, "set_field:" + mac + "->eth_dst", "output:1");
  }

  @Override
  public Reaction packetIn(Packet packet, SwitchView now, Config config) {
    return new Reaction().put(packet.sourceMac().toString(), address(packet.sourceMac()));
  }

  static String address(Mac mac) {
    return Ipv4Address.format(0x0a000000 | (int) mac.bits());
  }
}
