package io.quorate.fabric;

import java.util.List;

/** A host and its link, for {@link FabricBuilder}. */
public final class HostBuilder extends WireBuilder<HostBuilder> {

  private final String on;

  HostBuilder(String on, String key, String name) {
    this.on = on;
    put(key, name);
    put("on", on);
  }

  @Override
  HostBuilder self() {
    return this;
  }

  /** IPv4 address, like {@code 10.0.0.1} or {@code 10.0.1.7/24}; by default the next free one. */
  public HostBuilder ip(String address) {
    put("ip", address);
    return this;
  }

  /** In a plain network: the host gets its address, prefix and gateway by DHCP. */
  public HostBuilder dhcp() {
    return ip(HostReader.DHCP);
  }

  /** In a plain network: the default router, which must be in the host's subnet. */
  public HostBuilder gateway(String address) {
    put("gateway", address);
    return this;
  }

  /** In a plain network: ports on which the host answers, like {@code tcp/80}. */
  public HostBuilder listen(String... ports) {
    put("listen", List.of(ports));
    return this;
  }

  /** For an ordinary host: further addresses on which it answers, in any subnet. */
  public HostBuilder aliases(String... addresses) {
    put("aliases", List.of(addresses));
    return this;
  }

  /** For an ordinary host: a second link, to its own switch or to another. */
  public HostBuilder secondLink(String to) {
    put("on", List.of(on, to));
    return this;
  }

  /** MAC address, like {@code 02:00:0a:00:00:01}; by default derived from the IPv4 address. */
  public HostBuilder mac(String address) {
    put("mac", address);
    return this;
  }

  /** The group whose service a service host runs; by default the first group of its switch. */
  public HostBuilder group(int id) {
    put("group", id);
    return this;
  }
}
