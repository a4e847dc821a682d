package io.quorate.ovs.switchprocess;

import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.xdp.XdpCache;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a switch process must open with privileges: its raw port, the key, and any cache. */
record SwitchAccess(RawPort port, FrameAuthentication sealing, @Nullable XdpCache cache) {

  private static final int FRAME_BYTES_MAX = 9_100;

  static SwitchAccess open(Deployment site, String switchName, LaunchOptions options) {
    FrameAuthentication sealing = FrameAuthentication.of(site.fabric(), options.key());
    List<String> cached = site.cachedInterfaces(switchName);
    return NetworkNamespace.callIn(
        site.switchNamespace(),
        () ->
            new SwitchAccess(
                RawPorts.open(
                    options.port(),
                    site.processInterface(switchName),
                    PortOptions.defaults().withFrameBytesMax(FRAME_BYTES_MAX)),
                sealing,
                cached.isEmpty() ? null : XdpCache.load(cached)));
  }
}
