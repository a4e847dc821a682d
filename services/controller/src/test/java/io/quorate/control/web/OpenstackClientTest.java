package io.quorate.control.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unmodified client. One process runs all commands, because its start takes seconds. */
@Tag("long")
final class OpenstackClientTest {

  private static final Path CLIENT = Path.of("/usr/bin/openstack");

  /** After an arrow stands what a command must print. Only those with "error" may fail. */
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

  private static final String SHELL =
      """
      import sys
      from openstackclient.shell import OpenStackShell
      for line in sys.stdin:
          status = OpenStackShell().run(line.split())
          print("error" if status else "done", "\\f", flush=True)
      """;

  @Test
  void itBuildsATenantAndTakesItDown(@TempDir Path folder) throws Exception {
    assumeTrue(Files.isExecutable(CLIENT), "python3-openstackclient is not installed");
    List<String> lines = SESSION.lines().toList();
    Path in = Files.writeString(folder.resolve("in"), SESSION.replaceAll(" => .*", ""));
    Path out = folder.resolve("out");
    try (ControlServer server = ControlServer.open(ControlConfig.temporary())) {
      server.ready().get();
      ProcessBuilder builder = new ProcessBuilder("/usr/bin/python3", "-u", "-c", SHELL);
      builder.environment().clear();
      builder.environment().put("HOME", folder.toString());
      builder.environment().put("OS_AUTH_TYPE", "none");
      builder.environment().put("OS_ENDPOINT", server.endpoint());
      builder.redirectInput(in.toFile()).redirectOutput(out.toFile()).redirectErrorStream(true);
      Process client = builder.start();
      try {
        assertThat(client.waitFor(5, TimeUnit.MINUTES)).isTrue();
      } finally {
        client.destroyForcibly();
      }
      assertThat(server.transact(edit -> edit.under("subnets/").size()).get())
          .as(Files.readString(out))
          .isZero();
    }

    String[] outputs = Files.readString(out).split("\f", -1);
    assertThat(outputs).hasSize(lines.size() + 1);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      assertThat(outputs[i].strip())
          .as(line)
          .endsWith(line.contains("=> error") ? "error" : "done")
          .contains(line.replaceFirst(".*?( => (error )?|$)", ""));
    }
  }
}
