package io.quorate.ovs.switchprocess;

import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.ovs.edge.KernelEdge;
import io.quorate.ovs.edge.OutsideEdge;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.port.Reception;
import io.quorate.ovs.server.PortSockets;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.xdp.CachedPorts;
import io.quorate.ovs.xdp.XdpCache;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The resources that a switch process needs privileges to open: its raw Ethernet port, the key that
 * authenticates frames, its XDP programs, the kernel's socket lists of its service hosts, and the
 * sockets for TCP clients and for {@code --listen}.
 */
record SwitchAccess(
    RawPort port,
    @Nullable GroupKey key,
    @Nullable XdpCache cache,
    FastPathAccess fastPath,
    Map<String, PortSockets> hosts,
    @Nullable KernelEdge edge,
    @Nullable OutsideEdge outside) {

  /** About so many frames may wait while the process is paused. */
  private static final int RING_FRAMES = 4_096;

  /** With the fast path, all frames come by its journal. No frame has this type. */
  private static final List<Integer> NO_FRAMES = List.of(0xffff);

  /** A frame has the detour's tag, and may have one of its own. */
  private static PortOptions portOptions(int mtuBytes) {
    int frameBytes = Ethernet.HEADER_BYTES + 2 * Ethernet.TAG_BYTES + mtuBytes;
    return PortOptions.defaults()
        .with(Reception.FRAME_RING)
        .withFrameBytesMax(frameBytes)
        .withBufferBytes(RING_FRAMES * frameBytes);
  }

  static SwitchAccess open(Deployment site, String switchName, LaunchOptions options) {
    Path keyFile = options.key();
    GroupKey key = keyFile == null ? null : GroupKey.read(keyFile);
    CachedPorts cached = site.cachedPorts(switchName);
    Map<String, PortSockets> hosts =
        ServicePort.of(site.fabric()).stream()
            .filter(each -> each.host().attachedTo().equals(switchName))
            .collect(
                Collectors.toMap(each -> each.host().name(), each -> PortSockets.open(site, each)));
    FastPathAccess fastPath = FastPathAccess.open(site, switchName, options);
    PortOptions port = portOptions(Part.mtuBytesMax(site.fabric()));
    return NetworkNamespace.callIn(
        site.switchNamespace(),
        () ->
            new SwitchAccess(
                RawPorts.open(
                    options.port(),
                    site.processInterface(switchName),
                    fastPath.program() == null ? port : port.withEtherTypes(NO_FRAMES)),
                key,
                cached.all().isEmpty() ? null : XdpCache.load(cached),
                fastPath,
                hosts,
                options.hosts().hasStreams() ? KernelEdge.open(site, switchName) : null,
                OutsideEdge.open(
                    site, switchName, options.listen(), options.hosts().hasStreams())));
  }
}
