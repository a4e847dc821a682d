package io.quorate.sim.nodes;

import io.quorate.node.NodeConfig;
import io.quorate.node.link.PacedTransport;
import io.quorate.node.spi.Transport;
import io.quorate.sim.HostNode;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one start of a node, as packets from and to its host. They behave like a
 * trunk's: two nodes connect when both know each other's id and one has the other's address, unless
 * their cluster names differ; frames arrive once and in order while a connection lasts; and it
 * closes when the peer's process ends, or has been silent for three election timeouts. A paused
 * loop is silent.
 */
public final class SimulatedTransport implements Transport {

  private static final int TICKS_PER_ELECTION = 10;
  private static final int DEAD_AFTER_TICKS = 3 * TICKS_PER_ELECTION;

  private final NodeNetwork network;
  private final HostNode host;
  private final Address address;
  private final NodeConfig config;
  private final @Nullable String cluster;
  private final SimulatedLoop loop;
  private final Map<Integer, Remote> remotes = new TreeMap<>();
  private @Nullable Listener listener;
  private IntToLongFunction bitsPerSecond = _ -> 0;
  private boolean isFlushDue;

  SimulatedTransport(
      NodeNetwork network, HostNode host, Address address, NodeConfig config, SimulatedLoop loop) {
    this.network = network;
    this.host = host;
    this.address = address;
    this.config = config;
    this.cluster = config.trunk().cluster();
    this.loop = loop;
    for (PeerConfig peer : config.trunk().peers()) {
      remotes.put(peer.id(), new Remote(peer.id(), Objects.requireNonNull(peer.address())));
    }
    loop.onClose(() -> remotes.values().forEach(Remote::reset));
  }

  /** This transport as a node uses it, with bulk data paced as on a trunk. */
  public Transport paced() {
    return new PacedTransport(this, loop, config.trunk().limits(), config.electionTimeout());
  }

  /**
   * Sets the rate at which each peer's frames arrive, 0 for any. No buffer on the way overflows.
   */
  public void limitIncoming(IntToLongFunction bitsPerSecondByPeer) {
    bitsPerSecond = bitsPerSecondByPeer;
  }

  /** The addresses at which the node looks for its peers. */
  public Map<Integer, Address> peers() {
    Map<Integer, Address> addresses = new TreeMap<>();
    remotes.forEach((id, remote) -> addresses.put(id, remote.dialed));
    return addresses;
  }

  @Override
  public void start(Listener started) {
    listener = started;
    tick();
  }

  private void tick() {
    remotes.values().forEach(Remote::tick);
    loop.after(config.electionTimeout().toNanos() / TICKS_PER_ELECTION, this::tick);
  }

  void receive(int sourceIp, byte[] datagram) {
    loop.runWhenAble(() -> {
      StreamPacket packet = StreamPacket.decode(datagram);
      Remote remote = remotes.get(packet.from());
      if (listener != null && remote != null && packet.to() == config.id()) {
        remote.receive(sourceIp, packet);
      }
    });
  }

  private void tell(Consumer<Listener> news) {
    loop.execute(() -> news.accept(Objects.requireNonNull(listener)));
  }

  @Override
  public Address address() {
    return address;
  }

  @Override
  public void send(int peer, byte[] frame, int length) {
    FrameStream stream = stream(peer);
    if (stream != null && stream.queuedBytes() < config.trunk().limits().queueBytes()) {
      stream.queue(frame, length);
      if (!isFlushDue) {
        isFlushDue = true;
        loop.execute(this::flush);
      }
    }
  }

  @Override
  public void flush() {
    isFlushDue = false;
    for (Remote remote : remotes.values()) {
      if (remote.stream != null) {
        remote.stream.transmit();
      }
    }
  }

  @Override
  public boolean isWritable(int peer) {
    FrameStream stream = stream(peer);
    return stream != null && stream.queuedBytes() < config.trunk().limits().highWaterBytes();
  }

  private @Nullable FrameStream stream(int peer) {
    Remote remote = remotes.get(peer);
    return remote == null ? null : remote.stream;
  }

  @Override
  public void putPeer(int peer, Address where) {
    Remote remote = remotes.computeIfAbsent(peer, _ -> new Remote(peer, where));
    if (remote.isAtItsAddress() && network.resolve(where) != remote.ip) {
      remote.reset();
    }
    remote.dialed = where;
    if (listener != null && remote.stream == null) {
      remote.dial();
    }
  }

  @Override
  public void removePeer(int peer) {
    Remote remote = remotes.remove(peer);
    if (remote != null) {
      remote.reset();
    }
  }

  @Override
  public boolean verify(int peer) {
    Remote remote = remotes.get(peer);
    return remote != null && remote.verify();
  }

  @Override
  public void reject(int peer, String reason) {
    Remote remote = remotes.get(peer);
    if (remote != null && remote.stream != null) {
      int ip = remote.ip;
      remote.rejected.add(ip);
      loop.after(3 * config.electionTimeout().toNanos(), () -> remote.rejected.remove(ip));
      remote.reset();
    }
  }

  /** A peer. The connection to it is open once it has sent this end's token back. */
  private final class Remote {
    final int id;
    Address dialed;
    @Nullable FrameStream stream;

    /** Where its packets come from, which need not be where it is dialed. */
    private int ip;

    private int token = network.newToken();
    private int peerToken;
    private int silentTicks;

    /** The host that {@link #peerToken} came from. */
    private int tokenIp;

    /** True if the host at the dialed address may take the connection from another. */
    private boolean isVerifying;

    final Set<Integer> rejected = new TreeSet<>();

    /** Frames behind a limited rate; the first one is crossing the link. */
    private Queue<byte[]> crossing = new ArrayDeque<>();

    Remote(int id, Address dialed) {
      this.id = id;
      this.dialed = dialed;
    }

    void tick() {
      if (stream == null) {
        dial();
      } else if (++silentTicks >= DEAD_AFTER_TICKS) {
        reset();
      } else {
        stream.tick();
      }
    }

    void dial() {
      ip = network.resolve(dialed);
      signal(StreamPacket.OPEN);
    }

    boolean isAtItsAddress() {
      return stream != null && ip == network.resolve(dialed);
    }

    boolean verify() {
      if (stream != null && cluster != null && cluster.equals(network.cluster(ip))) {
        return true;
      }
      isVerifying = stream != null && !isAtItsAddress();
      if (isVerifying) {
        int connectedIp = ip;
        dial();
        ip = connectedIp;
      }
      return isAtItsAddress();
    }

    /** While one host is connected, another one with the same id is refused. */
    private boolean admits(int sourceIp) {
      String theirs = network.cluster(sourceIp);
      boolean isForeign = cluster != null && theirs != null && !cluster.equals(theirs);
      if (isForeign || rejected.contains(sourceIp)) {
        return false;
      }
      if (sourceIp != tokenIp) {
        if (stream != null && !(isVerifying && sourceIp == network.resolve(dialed))) {
          return false;
        }
        reset();
        isVerifying = false;
        tokenIp = sourceIp;
        peerToken = 0;
      }
      return true;
    }

    void receive(int sourceIp, StreamPacket packet) {
      if (!admits(sourceIp) || packet.token() < peerToken) {
        return;
      }
      if (packet.token() > peerToken || packet.has(StreamPacket.RESET)) {
        close();
        peerToken = packet.token();
      }
      if (packet.has(StreamPacket.RESET)) {
        return;
      }
      ip = sourceIp;
      if (packet.peerToken() != token) {
        signal(stream == null ? StreamPacket.OPEN : 0);
        return;
      }
      if (stream == null) {
        int dataBytesMax = host.payloadBytesMax() - StreamPacket.HEADER_BYTES;
        stream = new FrameStream(this::send, this::deliver, dataBytesMax);
        tell(target -> target.up(id, Math.min(config.format(), packet.format())));
      }
      silentTicks = 0;
      stream.receive(packet);
    }

    private void deliver(byte[] frame) {
      if (crossing.isEmpty() && bitsPerSecond.applyAsLong(id) == 0) {
        tell(target -> target.received(id, frame));
      } else if (crossing.add(frame) && crossing.size() == 1) {
        cross(crossing);
      }
    }

    private void cross(Queue<byte[]> frames) {
      long rate = bitsPerSecond.applyAsLong(id);
      loop.after(
          rate == 0 ? 0 : frames.element().length * 8_000_000_000L / rate,
          () -> {
            byte[] frame = frames.poll();
            if (frame != null) {
              tell(target -> target.received(id, frame));
            }
            if (!frames.isEmpty()) {
              cross(frames);
            }
          });
    }

    /** Closes the connection, and tells the peer. */
    void reset() {
      if (stream != null) {
        signal(StreamPacket.RESET);
        close();
      }
    }

    private void close() {
      if (stream != null) {
        stream = null;
        crossing.clear();
        crossing = new ArrayDeque<>();
        token = network.newToken();
        tell(target -> target.down(id));
      }
    }

    private void signal(int flags) {
      send(flags, 0, 0, StreamPacket.NO_DATA);
    }

    private void send(int flags, int sequence, int acknowledged, byte[] data) {
      if (ip != 0) {
        StreamPacket packet =
            new StreamPacket(
                flags,
                config.format(),
                config.id(),
                id,
                token,
                peerToken,
                sequence,
                acknowledged,
                data);
        host.send(NodeNetwork.PORT, ip, NodeNetwork.PORT, packet.encode());
      }
    }
  }
}
