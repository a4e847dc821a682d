package io.quorate.control.apps;

import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.function.Consumer;

/**
 * An address in a network whose Ethernet address the records give.
 *
 * @param switchName where it is: the switch of a port, or the gateway switch of a router
 */
record KnownAddress(Ip ip, Mac mac, String switchName, boolean ofRouter) {

  /** Pieces for those of bound ports and of routers, floating addresses included. */
  static void forEach(
      TypedTable own, FabricView now, TenantNetwork network, Consumer<KnownAddress> entries) {
    LogicalPort.forEach(
        own,
        now,
        network,
        port -> {
          for (Ip ip : port.ips()) {
            entries.accept(new KnownAddress(ip, port.mac(), port.switchName(), false));
          }
        });
    LogicalRouter.forEach(
        own,
        now,
        network,
        router -> {
          for (LogicalRouter.Leg leg : router.legsIn(network.number())) {
            Consumer<Ip> add =
                ip -> entries.accept(new KnownAddress(ip, leg.mac(), router.gatewaySwitch(), true));
            add.accept(leg.ip());
            if (leg.external()) {
              router.forEachFloating(own, now, floating -> add.accept(floating.address()));
            }
          }
        });
  }
}
