package io.quorate.fabric.app;

import io.quorate.check.model.Model;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.server.UserClasses;
import io.quorate.paxos.machine.StateMachine;

/**
 * The application under test: the clients' requests, the service that answers them and the model
 * that checks the history. It is a built-in {@link Protocol}, the store, a user's service, a real
 * server, or a user's state machine in nodes.
 */
public sealed interface Application
    permits Protocol, ProvidedStore, OwnService, OwnMachine, RealServer {

  /**
   * The service that the fabric names, or else the workload's built-in one.
   *
   * @throws io.quorate.base.file.BadFile if it cannot be loaded
   */
  static Application of(Fabric fabric, Workload workload) {
    ServiceClass own = fabric.ownService();
    return own == null ? ProvidedStore.orProtocol(fabric, workload) : UserClasses.service(own);
  }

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
}
