package io.quorate.operations.lab;

import io.quorate.ovs.host.DhcpClients;
import io.quorate.ovs.topology.NamespaceGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A namespace with the interface {@code eth0}, which stands for a virtual machine. */
public final class LabHost {

  private final NamespaceGroup group;
  private final String name;
  private final String namespace;
  private @Nullable LabSwitch home;

  LabHost(NamespaceGroup group, String name) {
    this.group = group;
    this.name = name;
    this.namespace = group.add(name);
  }

  public String namespace() {
    return namespace;
  }

  /** The switch's end of the host's link. */
  public String device() {
    return "tap-" + name;
  }

  /** Runs shell lines on this host. */
  public String run(String script) {
    return group.run(namespace, script);
  }

  /** Creates the link to a switch, without adding it to a bridge. */
  public void wire(LabSwitch to, String mac) {
    to.run(
        "ip link add %s up type veth peer name eth0 address %s netns %s"
            .formatted(device(), mac, namespace));
    if (to.isInUserspace()) {
      run("ethtool -K eth0 tx off");
    }
    run("ip link set eth0 up");
    home = to;
  }

  /** Adds the link to {@code br-int}, for the logical port with this id or name. */
  public void plug(String ifaceId) {
    Objects.requireNonNull(home)
        .run(
            "ovs-vsctl add-port br-int %s -- set interface %<s external_ids:iface-id=%s"
                .formatted(device(), ifaceId));
  }

  /** Takes the link out of its bridge and to another switch. The host keeps its addresses. */
  public void moveTo(LabSwitch other) {
    Objects.requireNonNull(home)
        .run(
            "ovs-vsctl del-port %s; ip link set %<s netns %s"
                .formatted(device(), other.namespace()));
    other.run("ip link set " + device() + " up");
    home = other;
  }

  /** Gets address, routes and MTU by DHCP, or throws after a minute. */
  public void lease() {
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
    command.addAll(DhcpClients.command(group.directory()));
    command.addAll(List.of("-t50", "-n", "-q"));
    group.shell().run(command.toArray(String[]::new));
  }
}
