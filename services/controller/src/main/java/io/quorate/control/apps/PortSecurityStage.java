package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.MARK;
import static io.quorate.control.apps.Matches.ARP;
import static io.quorate.control.apps.Matches.DHCP_BROADCAST;
import static io.quorate.control.apps.Matches.DHCP_REPLY;
import static io.quorate.control.apps.Matches.DHCP_REQUEST;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.is;
import static io.quorate.control.apps.Matches.isIn;
import static io.quorate.control.apps.Writes.DROP;
import static io.quorate.fabric.flow.Field.ARP_SHA;
import static io.quorate.fabric.flow.Field.ARP_SPA;
import static io.quorate.fabric.flow.Field.ETH_SRC;
import static io.quorate.fabric.flow.Field.IP_SRC;

import io.quorate.fabric.flow.Match;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.ArrayList;
import java.util.List;

/** Lets a port send only IPv4 and ARP, only from its own addresses, and no DHCP answers. */
final class PortSecurityStage extends LogicalStage {

  @Override
  void fill(TypedTable own, SwitchView now) {
    Actions next = own.next();
    own.add(300, MARK.is(0), next);
    own.add(200, DHCP_REPLY, DROP);
    LocalPort.forEach(
        own,
        now,
        port -> {
          if (port.logical().secured()) {
            allowed(port.logical()).forEach(match -> own.add(100, all(port.is(), match), next));
          }
        });
  }

  private static List<Match> allowed(LogicalPort port) {
    List<Match> matches = new ArrayList<>();
    // The controller must also see a request from a former address, to refuse its renewal.
    Match dhcp = port.dhcp() ? DHCP_REQUEST : DHCP_BROADCAST.with(IP_SRC, 0);
    matches.add(all(is(ETH_SRC, port.mac()), dhcp));
    matches.add(arp(port.mac(), new Prefix(new Ip(0), Integer.SIZE)));
    for (LogicalPort.Pair source : port.sources()) {
      matches.add(all(IP, is(ETH_SRC, source.mac()), isIn(IP_SRC, source.ips())));
      matches.add(arp(source.mac(), source.ips()));
    }
    return matches;
  }

  private static Match arp(Mac mac, Prefix sender) {
    return all(ARP, is(ETH_SRC, mac), is(ARP_SHA, mac), isIn(ARP_SPA, sender));
  }
}
