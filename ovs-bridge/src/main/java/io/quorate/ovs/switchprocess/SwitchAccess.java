package io.quorate.ovs.switchprocess;

import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.server.PortSockets;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.xdp.XdpCache;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a switch process must open with privileges: its raw port, the key, any cache, and the socket
 * tables of its service hosts, by name.
 */
record SwitchAccess(
    RawPort port,
    FrameAuthentication sealing,
    @Nullable XdpCache cache,
    Map<String, PortSockets> hosts) {

  private static final int FRAME_BYTES_MAX = 9_100;

  static SwitchAccess open(Deployment site, String switchName, LaunchOptions options) {
    FrameAuthentication sealing = FrameAuthentication.of(site.fabric(), options.key());
    List<String> cached = site.cachedInterfaces(switchName);
    Map<String, PortSockets> hosts =
        ServicePort.of(site.fabric()).stream()
            .filter(each -> each.host().attachedTo().equals(switchName))
            .collect(
                Collectors.toMap(each -> each.host().name(), each -> PortSockets.open(site, each)));
    return NetworkNamespace.callIn(
        site.switchNamespace(),
        () ->
            new SwitchAccess(
                RawPorts.open(
                    options.port(),
                    site.processInterface(switchName),
                    PortOptions.defaults().withFrameBytesMax(FRAME_BYTES_MAX)),
                sealing,
                cached.isEmpty() ? null : XdpCache.load(cached),
                hosts));
  }
}
