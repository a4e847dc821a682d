package io.quorate.trunk;

import io.netty.channel.Channel;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.TrunkConfig;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Owns incoming connections until their greeting says which peer they belong to. Runs on the event
 * loop.
 */
final class IncomingConnections implements Connection.Owner {

  private static final int WAITING_MIN = 64;

  private final TrunkConfig config;
  private final RefusalLog refusals;
  private final TrunkSockets sockets;
  private final PeerTable peers;
  private final Admission admission;
  private final TrunkThreads threads;
  private final Function<byte[], CompletableFuture<byte[]>> answers;
  private final SequencedSet<Connection> waiting = new LinkedHashSet<>();

  IncomingConnections(
      TrunkContext trunk,
      TrunkSockets sockets,
      PeerTable peers,
      Admission admission,
      Function<byte[], CompletableFuture<byte[]>> answers) {
    this.threads = trunk.threads();
    this.answers = answers;
    this.config = trunk.config();
    this.refusals = trunk.refusals();
    this.sockets = sockets;
    this.peers = peers;
    this.admission = admission;
  }

  void accept(Channel channel) {
    // The oldest gives way, so that idle connections cannot lock the peers out.
    if (waiting.size() >= Math.max(WAITING_MIN, config.limits().peers())) {
      waiting
          .getFirst()
          .refuse(
              Refusal.TOO_MANY_PEERS, waiting.size() + " connections are still in the handshake");
    }
    waiting.add(sockets.attach(channel, (InetSocketAddress) channel.remoteAddress(), false, this));
  }

  @Override
  public void greeted(Connection connection, Greeting greeting) {
    waiting.remove(connection);
    Peer peer = peers.get(greeting.peer());
    if (peer == null) {
      Address address = new Address(connection.remote().host(), greeting.hello().port());
      if (!admits(new Applicant(greeting.peer(), address, config.tls() != null))) {
        throw new RefusalException(
            Refusal.UNKNOWN_PEER, "trunk " + config.id() + " has no peer " + greeting.peer());
      }
      peer = peers.admit(greeting.peer());
    }
    peer.accept(connection, greeting);
  }

  /** The connection stays among those that wait, and within their number and time. */
  @Override
  public void asked(Connection connection, byte[] question) {
    var _ =
        CompletableFuture.completedFuture(question)
            .thenCompose(answers)
            .whenCompleteAsync(
                (answer, failure) -> {
                  if (failure == null) {
                    connection.answer(answer);
                  } else {
                    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                    connection.refuse(Refusal.UNKNOWN_PEER, String.valueOf(cause.getMessage()));
                  }
                },
                threads::execute);
  }

  private boolean admits(Applicant applicant) {
    try {
      return admission.admit(applicant);
    } catch (Throwable e) {
      refusals.callbackFailed(e);
      return false;
    }
  }

  @Override
  public void closed(Connection connection, String reason) {
    waiting.remove(connection);
  }
}
