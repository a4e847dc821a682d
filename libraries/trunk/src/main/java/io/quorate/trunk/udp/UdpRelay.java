package io.quorate.trunk.udp;

import io.netty.channel.EventLoop;
import io.quorate.trunk.PeerListener;
import io.quorate.trunk.SendResult;
import io.quorate.trunk.Trunk;
import io.quorate.trunk.TrunkEnvelope;
import io.quorate.trunk.TrunkMessage;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.log.ThrottledLog;
import io.quorate.trunk.loop.LoopServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries datagrams between local programs and those behind other relays. Each remote endpoint has
 * a local socket, its proxy: what a program sends there goes to the endpoint, and what the endpoint
 * sends comes from there. The tables belong to the trunk's event loop.
 */
public final class UdpRelay implements AutoCloseable {

  private final TrunkConfig initial;
  private final Trunk trunk;
  private final ThrottledLog drops;
  private final LocalPrograms programs;
  private final Proxies proxies;
  private Map<Integer, PeerConfig> peers = Map.of();

  private UdpRelay(TrunkConfig config, Consumer<String> log) {
    initial = config;
    trunk =
        Trunk.builder(config)
            .warnings(log)
            .listener(new PeerLog(log))
            .fallback(this::deliver)
            .build();
    drops = new ThrottledLog("datagram dropped", trunk.executor(), log);
    programs = new LocalPrograms(config.limits().endpoints());
    proxies =
        new Proxies(
            (EventLoop) trunk.executor(), config.limits().endpoints(), this::forward, drops::add);
    LoopServer.serve(trunk);
  }

  private record PeerLog(Consumer<String> log) implements PeerListener {
    @Override
    public void up(int peer, int applicationVersion) {
      log.accept("peer " + peer + " is up");
    }

    @Override
    public void down(int peer, String reason) {
      log.accept("peer " + peer + " is down: " + reason);
    }
  }

  /** Starts a relay; throws as {@link Trunk.Builder#build} does. */
  public static UdpRelay open(RelayConfig config, Consumer<String> log) {
    UdpRelay relay = new UdpRelay(config.trunk(), log);
    try {
      relay.update(config);
    } catch (RuntimeException e) {
      relay.close();
      throw e;
    }
    relay.trunk.start();
    return relay;
  }

  public Address address() {
    return trunk.address();
  }

  /**
   * Adopts the peers and endpoints of a configuration, wholly or not at all.
   *
   * @throws IllegalArgumentException if it changes what only a restart can change
   * @throws UncheckedIOException if a UDP port cannot be bound
   */
  public void update(RelayConfig config) {
    TrunkConfig next = config.trunk();
    if (next.id() != initial.id()
        || !next.listen().equals(initial.listen())
        || !next.limits().equals(initial.limits())
        || !Objects.equals(next.tls(), initial.tls())
        || !Objects.equals(next.cluster(), initial.cluster())
        || next.insecure() != initial.insecure()) {
      throw new IllegalArgumentException(
          "a change of id, cluster, listen, limits, tls or insecure needs a restart");
    }
    try {
      CompletableFuture.runAsync(() -> apply(config), trunk.executor()).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private void apply(RelayConfig config) {
    proxies.configure(config.proxies());
    programs.configure(config.targets());
    Map<Integer, PeerConfig> next =
        config.trunk().peers().stream().collect(Collectors.toMap(PeerConfig::id, peer -> peer));
    peers.keySet().stream().filter(id -> !next.containsKey(id)).forEach(trunk::removePeer);
    next.values().forEach(trunk::putPeer);
    peers = next;
  }

  private void forward(InetSocketAddress sender, RemoteEndpoint destination, ByteBuffer payload) {
    int peer = destination.peer();
    LocalPrograms.Program source = programs.source(peer, sender, autobinds(peer));
    if (source == null) {
      drops.add(
          Address.of(sender)
              + " is not the target of an endpoint, and autobind is off for peer "
              + peer);
      return;
    }
    source.datagrams++;
    SendResult result = trunk.send(peer, TrunkEnvelope.of(source.id, destination.id()), payload);
    if (result != SendResult.QUEUED) {
      drops.add(
          "cannot send to peer "
              + peer
              + ": "
              + result.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }
  }

  private void deliver(TrunkMessage message) {
    LocalPrograms.Program program = programs.destination(message.peer(), message.destination());
    if (program == null) {
      message.refuse("it is not bound");
      return;
    }
    try {
      UdpSocket proxy =
          proxies.find(
              new RemoteEndpoint(message.peer(), message.source()),
              program.address,
              autobinds(message.peer()));
      if (proxy == null) {
        message.refuse(
            "its source " + message.source() + " is not listed here and autobind is off");
      } else {
        proxy.send(message.payload(), program.address);
      }
    } catch (IOException e) {
      message.refuse("autobind cannot open a socket: " + e.getMessage());
    }
  }

  private boolean autobinds(int id) {
    PeerConfig peer = peers.get(id);
    return peer != null && peer.options().autobind();
  }

  public RelayStats stats() {
    return CompletableFuture.supplyAsync(this::collectStats, trunk.executor()).join();
  }

  private RelayStats collectStats() {
    List<RelayEndpoint> endpoints =
        Stream.concat(programs.stats(trunk.id()), proxies.stats())
            .sorted(
                Comparator.comparing(RelayEndpoint::autobound)
                    .thenComparingInt(RelayEndpoint::trunk)
                    .thenComparingInt(RelayEndpoint::id))
            .toList();
    return new RelayStats(trunk.stats(), endpoints, drops.count());
  }

  /** Closes the trunk, whose event loop closes the UDP sockets. */
  @Override
  public void close() {
    trunk.close();
  }
}
