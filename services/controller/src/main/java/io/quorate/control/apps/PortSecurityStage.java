package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.MARK;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.List;

/** Lets a port send only IPv4 and ARP, only from its own addresses, and no DHCP answers. */
final class PortSecurityStage extends LogicalStage {

  @Override
  void fill(Table own, SwitchView now) {
    String next = own.next();
    own.add(300, MARK.is(0), next);
    own.add(200, DHCP_REPLY, "drop");
    LocalPort.forEach(
        own,
        now,
        port -> {
          if (port.logical().secured()) {
            allowed(port.logical()).forEach(match -> own.add(100, join(port.is(), match), next));
          }
        });
  }

  private static List<String> allowed(LogicalPort port) {
    List<String> matches = new ArrayList<>();
    // The controller must also see a request from a former address, to refuse its renewal.
    String dhcp = port.dhcp() ? DHCP_REQUEST : join(DHCP_BROADCAST, "nw_src=0.0.0.0");
    matches.add(join("dl_src=" + port.mac(), dhcp));
    matches.add(arp(port.mac(), "0.0.0.0"));
    for (LogicalPort.Pair source : port.sources()) {
      matches.add("ip,dl_src=" + source.mac() + ",nw_src=" + source.ips());
      matches.add(arp(source.mac(), source.ips().toString()));
    }
    return matches;
  }

  private static String arp(Mac mac, String sender) {
    return "arp,dl_src=" + mac + ",arp_sha=" + mac + ",arp_spa=" + sender;
  }
}
