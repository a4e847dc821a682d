package io.quorate.trunk;

import io.netty.channel.ChannelException;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.wire.Hello;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells apart the processes that claim one peer's id: it knows which of them listens at the peer's
 * address, and which were rejected. Runs on the event loop.
 */
final class PeerIdentity implements Connection.Owner {

  /** Takes the connection to the process that has answered at the peer's address. */
  @FunctionalInterface
  interface Listener {
    void answered(Address address, Connection connection, Greeting greeting);
  }

  /** Well above the longest back-off, so that the right process dials meanwhile. */
  private static final long REJECTED_NANOS = TimeUnit.MILLISECONDS.toNanos(3 * Backoff.MAX_MILLIS);

  private record Rejection(long sinceNanos, String reason) {}

  private record Sighting(Address address, long instance) {}

  private final TrunkContext trunk;
  private final TrunkSockets sockets;
  private final int peer;
  private final Listener listener;
  private final Map<Long, Rejection> rejected = new HashMap<>();
  private @Nullable Sighting seen;

  /** The address that is being looked up or dialed. */
  private @Nullable Address probed;

  private @Nullable Connection probe;
  private int probes;

  PeerIdentity(TrunkContext trunk, TrunkSockets sockets, int peer, Listener listener) {
    this.trunk = trunk;
    this.sockets = sockets;
    this.peer = peer;
    this.listener = listener;
  }

  /** True if the connected process is known to be the peer; otherwise starts to find out. */
  boolean verify(Hello connected, Address remote, @Nullable Address address) {
    if (address == null || connected.cluster().equals(trunk.config().cluster())) {
      return true;
    }
    Sighting claimed = new Sighting(address, connected.instance());
    if (!claimed.equals(seen) && !address.equals(probed)) {
      cancel();
      probed = address;
      int attempt = ++probes;
      Address announced = new Address(remote.host(), connected.port());
      var _ =
          sockets
              .resolve(address.host())
              .thenAccept(hosts -> resolved(attempt, claimed, announced, hosts));
    }
    return claimed.equals(seen);
  }

  private void resolved(int attempt, Sighting claimed, Address announced, List<InetAddress> hosts) {
    if (attempt != probes || probed == null) {
      return;
    }
    List<InetSocketAddress> targets =
        hosts.stream().map(host -> new InetSocketAddress(host, claimed.address().port())).toList();
    if (targets.stream().map(Address::of).anyMatch(announced::equals)) {
      seen = claimed;
    } else if (!targets.isEmpty() && !sockets.isClosing()) {
      dial(targets.get(Math.floorMod(attempt, targets.size())));
    }
    if (probe == null) {
      probed = null;
    }
  }

  private void dial(InetSocketAddress target) {
    try {
      probe = sockets.dial(peer, target, this);
    } catch (ChannelException _) {
      // The caller of verify asks again.
    }
  }

  void cancel() {
    probed = null;
    if (probe != null) {
      probe.close("no longer needed");
    }
  }

  @Override
  public void greeted(Connection connection, Greeting greeting) {
    Address address = Objects.requireNonNull(probed);
    answered(address, greeting);
    probe = null;
    probed = null;
    listener.answered(address, connection, greeting);
  }

  @Override
  public void closed(Connection connection, String reason) {
    probe = null;
    probed = null;
  }

  /** Notes who has answered a dial; throws if the connection must be refused. */
  void answered(Address address, Greeting greeting) {
    if (greeting.peer() != peer) {
      throw new RefusalException(
          Refusal.WRONG_ID, "trunk " + greeting.peer() + " answered instead of trunk " + peer);
    }
    requireNotRejected(greeting);
    seen = new Sighting(address, greeting.hello().instance());
  }

  void reject(Hello hello, String reason) {
    rejected.put(hello.instance(), new Rejection(System.nanoTime(), reason));
  }

  void requireNotRejected(Greeting greeting) {
    rejected.values().removeIf(each -> System.nanoTime() - each.sinceNanos() > REJECTED_NANOS);
    Rejection rejection = rejected.get(greeting.hello().instance());
    if (rejection != null) {
      throw new RefusalException(Refusal.WRONG_CLUSTER, rejection.reason());
    }
  }
}
