package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.SharedBits.ARP_STAGE;

import io.quorate.fabric.switchapp.Default;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.List;

/** Answers ARP requests (RFC 826) in flow entries, at the switch of the host that asks. */
public class ArpApp implements SwitchApp<ArpApp.Config> {

  /** With {@code hosts}, it also answers for the hosts whose address is in the fabric file. */
  public record Config(@Default("yes") boolean hosts) {}

  /**
   * A fact: some app answers ARP for every {@link LocalAddress}. A replacement publishes it too.
   */
  public record Responder() {}

  // A frame passes the table several times; two bits hold the stage.
  private static final int NEW = 0;
  private static final int ANSWERED = 1;
  private static final int SHOWN_TO_ROUTER = 2;

  @Override
  public List<String> names() {
    return List.of("ARP");
  }

  @Override
  public String owns() {
    return "ARP requests for known addresses";
  }

  @Override
  public List<Responder> facts(FabricView now, Config config) {
    return List.of(new Responder());
  }

  static void requireResponder(FabricView now, Ip address) {
    if (now.facts(Responder.class).isEmpty()) {
      throw new IllegalArgumentException(
          "no app answers ARP for " + address + "; add the ARP app, and a goto from L2 to it");
    }
  }

  /** L2 forwards what is not answered; L3 sees what its neighbours say about themselves. */
  @Override
  public List<String> impliedLookups() {
    return List.of("L2", "L3");
  }

  @Override
  public List<String> wants(SwitchView now, Config config) {
    List<String> matches = new ArrayList<>();
    now.facts(LocalAddress.class).forEach(local -> matches.add(requestsFor(local)));
    hosts(now, config).forEach(host -> matches.add(requestsFor(host)));
    now.facts(Neighbours.Found.class).forEach(neighbour -> matches.add(neighbour.frames()));
    return matches;
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    own.forEachFact(
        Neighbours.Found.class,
        neighbour ->
            own.add(
                300,
                ARP_STAGE.is(own, NEW) + "," + neighbour.frames(),
                own.canLookUp("L3") ? own.lookUp("L3") : "",
                ARP_STAGE.set(own, SHOWN_TO_ROUTER),
                own.resubmit()));
    own.forEachFact(
        LocalAddress.class,
        local -> own.add(220, requestsFor(local), reply(own, local.ip(), FabricView.MAC)));
    for (StaticHost host : hosts(now, config)) {
      own.piece(() -> host.knownVlan(now).ifPresent(vlan -> addHost(own, host, vlan)));
    }
    // RFC 5227: a probe is for whoever has the address, which the file may not know.
    own.add(210, "arp,arp_spa=0.0.0.0", passOn(own));
    own.forEachPort(port -> {
      String from = ARP_STAGE.is(own, ANSWERED) + ",in_port=" + port.number();
      if (!port.edge()) {
        own.add(410, from, "drop");
      } else if (port.untagged() != 0) {
        own.add(410, from + "," + Vlans.match(port.untagged()), "pop_vlan,IN_PORT");
      }
    });
    own.add(400, ARP_STAGE.is(own, ANSWERED), "IN_PORT");
    own.add(0, "arp", passOn(own));
  }

  /** An announcement is for the other hosts' caches, and no host wants to hear of itself. */
  private static void addHost(Table own, StaticHost host, int vlan) {
    String requests = requestsFor(host) + "," + Vlans.match(vlan);
    own.add(210, requests + ",arp_spa=" + host.ip(), passOn(own));
    own.add(210, requests + ",arp_sha=" + host.mac(), passOn(own));
    own.add(200, requests, reply(own, host.ip(), host.mac()));
  }

  /** Before VLAN, a request does not tell its VLAN, so the hosts answer. */
  private static List<StaticHost> hosts(FabricView now, Config config) {
    boolean untagged =
        !now.vlans().contains(0)
            && Gotos.appsCalled(now, "ARP").stream()
                .anyMatch(app -> Vlans.bypasses(now, app.table()));
    return config.hosts() && !untagged ? StaticHost.all(now) : List.of();
  }

  private static String requestsFor(LocalAddress local) {
    String where = local.vlan().isPresent() ? Vlans.match(local.vlan().getAsInt()) : "";
    return Table.join("arp,arp_op=1,arp_tpa=" + local.ip(), where);
  }

  /** A unicast request checks that the host is alive, so the host answers that itself. */
  private static String requestsFor(StaticHost host) {
    return "arp,arp_op=1,arp_tpa=" + host.ip() + ",dl_dst=ff:ff:ff:ff:ff:ff";
  }

  private static String passOn(Table own) {
    if (own.hasNext()) {
      return own.next();
    }
    return own.canLookUp("L2") ? own.lookUp("L2") : "drop";
  }

  private static String reply(Table own, Ip ip, Mac mac) {
    return Table.join(
        "move:NXM_OF_ETH_SRC[]->NXM_OF_ETH_DST[]",
        "set_field:" + mac + "->eth_src",
        "set_field:2->arp_op",
        "move:NXM_NX_ARP_SHA[]->NXM_NX_ARP_THA[]",
        "move:NXM_OF_ARP_SPA[]->NXM_OF_ARP_TPA[]",
        "set_field:" + mac + "->arp_sha",
        "set_field:" + ip + "->arp_spa",
        ARP_STAGE.set(own, ANSWERED),
        own.resubmit());
  }
}
