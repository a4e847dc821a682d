package io.quorate.fabric.app;

import io.quorate.check.model.Model;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import java.util.Collections;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application under test: the clients' requests, the service that answers them and the model
 * that checks the history. It is a built-in {@link Protocol}, the store, a user's service or
 * ordering protocol, a real server, or a user's state machine in nodes.
 */
public sealed interface Application
    permits Protocol, ProvidedStore, OwnService, OwnProtocol, OwnMachine, RealServer {

  /** Creates an empty instance of the service for a service host. */
  UdpService service();

  /** Creates an empty instance of the service as a replica's state machine. */
  StateMachine machine();

  /** True if commands that begin with {@code get} are read-only and may bypass the log. */
  boolean hasQuestions();

  /**
   * Returns the identifier that a request shares with its replies, or an empty string if the
   * datagram is neither.
   */
  String request(byte[] datagram);

  /** True if clients reach service hosts by TCP, which needs the log's clock. */
  default boolean hasStreams() {
    return false;
  }

  /** The model against which the clients' history is checked. */
  Model<?> model();

  /**
   * True if a model can check this application's replies. If false, the replies are only compared
   * between replicas.
   */
  default boolean hasModel() {
    return true;
  }

  /** Supplies a new ordering protocol each time a member starts; null for Paxos. */
  default @Nullable Supplier<? extends OrderingProtocol> protocol() {
    return null;
  }

  /** Those of the {@link #protocol}; none for Paxos. */
  default Set<Feature> features() {
    Supplier<? extends OrderingProtocol> members = protocol();
    return members == null ? Collections.emptySet() : members.get().features();
  }
}
