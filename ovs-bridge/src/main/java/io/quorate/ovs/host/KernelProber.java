package io.quorate.ovs.host;

import io.quorate.fabric.Host;
import io.quorate.fabric.TransportPort;
import io.quorate.fabric.apps.L3App;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.reach.AddressSpaces;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends probes through the kernel's network stack, each from its host's namespace. */
public final class KernelProber {
  private static final int THREADS = 128;

  private KernelProber() {}

  /** Returns the probes that were answered. A host without a lease answers none. */
  public static Set<ReachProbe> answered(Deployment live, List<ReachProbe> probes, int timeoutMs) {
    Map<String, String> addresses = new HashMap<>();
    for (Host host : live.fabric().hosts()) {
      DhcpClients.address(live, host).ifPresent(each -> addresses.put(host.name(), each));
    }
    FabricView view = new Controller(live.fabric(), Store.inMemory(), 0).view();
    AddressSpaces spaces = new AddressSpaces(view);
    boolean snat = view.facts(L3App.Gateway.class).stream().anyMatch(L3App.Gateway::snat);
    if (snat) {
      var _ = SystemPrograms.ofThisProcess().demand("ping");
    }
    Map<ReachProbe, CompletableFuture<Boolean>> sent = new HashMap<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (ReachProbe probe : probes) {
        String to = probe.toAddress().isPresent() ? probe.to() : addresses.get(probe.to());
        if (to != null && !spaces.misdirects(probe, Ipv4Address.parse(to))) {
          Path namespace = live.hostNamespace(probe.from());
          Supplier<Boolean> send = () -> send(InetAddress.ofLiteral(to), probe.port(), timeoutMs);
          Supplier<Boolean> inNamespace =
              snat && probe.port() == null
                  ? () -> ping(live, namespace, to, timeoutMs)
                  : () -> NetworkNamespace.callIn(namespace, send);
          sent.put(probe, CompletableFuture.supplyAsync(inNamespace, threads));
        }
      }
      sent.values().removeIf(each -> !each.join());
      return sent.keySet();
    } catch (CompletionException e) {
      throw new TopologyException(
          "cannot send probes: " + Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }

  /** The JDK gives all its pings one identifier, which source NAT allows to only one host. */
  private static boolean ping(Deployment live, Path namespace, String to, int timeoutMs) {
    String command = "ping -n -c1 -W%s %s".formatted(Math.ceilDiv(timeoutMs, 1000), to);
    return new Shell(live.runDirectory()).attemptIn(namespace, "", command).exit() == 0;
  }

  private static boolean send(InetAddress to, @Nullable TransportPort port, int timeoutMs) {
    try {
      if (port == null) {
        return to.isReachable(timeoutMs); // ICMP echo, since we have CAP_NET_RAW.
      }
      InetSocketAddress target = new InetSocketAddress(to, port.number());
      switch (port.protocol()) {
        case TCP -> connect(target, timeoutMs);
        case UDP -> exchange(target, timeoutMs);
      }
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  private static void connect(InetSocketAddress target, int timeoutMs) throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(target, timeoutMs);
    }
  }

  /** A connected socket accepts a reply only from the address and port that it sent to. */
  private static void exchange(InetSocketAddress target, int timeoutMs) throws IOException {
    byte[] payload = "probe".getBytes(StandardCharsets.US_ASCII);
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.setSoTimeout(timeoutMs);
      socket.connect(target);
      socket.send(new DatagramPacket(payload, payload.length));
      socket.receive(new DatagramPacket(payload, payload.length));
    }
  }
}
