package io.quorate.operations.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.Live;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joins a switch with the userspace datapath, in a namespace of its own. */
@Live(openVSwitch = true, programs = "ethtool")
@Tag("long")
final class UnderlayTest {

  @Test
  void onlyADeviceThatAnswersArpForTheTunnelsAddressIsRefused(@TempDir Path folder) {
    try (SwitchLab lab = SwitchLab.up(folder.resolve("lab"), 1, false)) {
      LabSwitch s1 = lab.switches().getFirst();
      String ignore = "echo %s > /proc/sys/net/ipv4/conf/%s/arp_ignore";
      s1.run(ignore.formatted(0, "all"));
      s1.run(ignore.formatted(0, "underlay"));
      s1.run("ip link set underlay arp on");

      assertThatThrownBy(() -> s1.join(List.of(), null))
          .hasMessageContaining("underlay answers ARP");

      s1.run(ignore.formatted(1, "all"));
      s1.join(List.of(), null);
      assertThat(s1.run("ovs-vsctl list-br")).contains("br-int");

      s1.run(ignore.formatted(0, "all"));
      s1.run("ip link set underlay arp off");
      s1.join(List.of(), null);
    }
  }
}
