package io.quorate.control.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unmodified client. */
@Tag("long")
@Tag("real")
final class OpenstackClientTest {

  private static final String SESSION =
      """
      network create blue --tag lab --mtu 1400 -f value -c mtu => 1400
      subnet create blue --network blue --subnet-range 10.1.0.0/24 --dns-nameserver 10.9.9.9
      subnet set blue --host-route destination=10.7.0.0/16,gateway=10.1.0.9
      subnet create six --network blue --ip-version 6 --subnet-range fd00::/64 => error IPv6 is not supported
      network create out --external --provider-network-type vlan --provider-physical-network wire --provider-segment 7
      subnet create out --network out --subnet-range 192.0.2.0/24 --no-dhcp --allocation-pool start=192.0.2.10,end=192.0.2.20
      network list --tags lab --internal -f value -c Name => blue
      security group create web
      security group rule create web --protocol tcp --dst-port 80:81 --remote-group default
      security group rule create web --protocol tcp --dst-port 70000 => error from 0 to 65535
      security group rule list web --ingress -f value => 80:81
      port create vm-7 --network blue --security-group web --allowed-address ip-address=10.1.0.99
      port set vm-7 --fixed-ip subnet=blue,ip-address=10.1.0.7 --host s1
      port unset vm-7 --fixed-ip subnet=blue,ip-address=10.1.0.2 --host
      port list --fixed-ip ip-address=10.1.0.7 --long -f value => vm-7
      router create r1
      router add subnet r1 blue
      router set r1 --external-gateway out --disable-snat
      router add route r1 --route destination=10.8.0.0/16,gateway=10.1.0.7
      router show r1 -f value -c interfaces_info => 10.1.0.1
      floating ip create out --port vm-7 -f value -c floating_ip_address => 192.0.2.11
      floating ip list --router r1 -f value => 10.1.0.7
      floating ip unset 192.0.2.11 --port
      network delete blue => error is in use by port
      floating ip delete 192.0.2.11
      router unset r1 --external-gateway --route destination=10.8.0.0/16,gateway=10.1.0.7
      router remove subnet r1 blue
      router delete r1
      port delete vm-7
      security group delete web
      network delete blue out
      """;

  @Test
  void itBuildsATenantAndTakesItDown(@TempDir Path folder) throws Exception {
    try (OpenstackShell shell = new OpenstackShell(folder);
        ControlServer server = ControlServer.open(ControlConfig.temporary())) {
      server.ready().get();

      shell.expect("--os-auth-type none --os-endpoint " + server.endpoint(), SESSION);

      assertThat(server.transact(edit -> edit.under("subnets/").size()).get()).isZero();
    }
  }
}
